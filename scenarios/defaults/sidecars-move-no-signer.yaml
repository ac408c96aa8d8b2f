# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: sidecars-move-no-signer
about: Services that cannot start beside a signer leave it alone, however they are tied to it.
cluster:
  nodes: [a, b]
  witnesses: [w]
  resources:
    - group: validator
      members:
        - {primitive: address, agent: "ocf:heartbeat:IPaddr2", parameters: {ip: 192.0.2.10}}
        - {primitive: signer, agent: "systemd:validator", options: {x-drover-other-signer-exit-codes: "78"}}
        - {primitive: reporter, agent: "systemd:reporter"}
    - {primitive: exporter, agent: "systemd:exporter"}
    - {primitive: alerter, agent: "systemd:alerter"}
    - {primitive: dashboard, agent: "systemd:dashboard"}
    - {primitive: power, agent: "stonith:fence_apc", parameters: {pcmk_host_list: "a,b"}}
  constraints:
    - {locate: validator, on: a, score: 1}
    - {colocate: exporter, with: validator, score: INFINITY}
    - {colocate: alerter, with: exporter, score: INFINITY}
    - {colocate: dashboard, with: address, score: INFINITY}
steps:
  - then: [{runs: signer, on: a}]
  - when:
      - fails: {resource: alerter, operation: start, on: a}
      - dies: alerter
      - time-passes: 20s
    then: [{never: stop signer}, {happens: start alerter on a}]
  - when:
      - fails: {resource: exporter, operation: start, on: a}
      - dies: exporter
      - time-passes: 20s
    then: [{never: stop signer}, {happens: start exporter on a}]
  - when:
      - fails: {resource: dashboard, operation: start, on: a}
      - dies: dashboard
      - time-passes: 20s
    then: [{never: stop signer}, {happens: start dashboard on a}]
  - when:
      - fails: {resource: reporter, operation: start, on: a}
      - dies: reporter
      - time-passes: 20s
    then: [{never: stop signer}, {happens: start reporter on a}]
