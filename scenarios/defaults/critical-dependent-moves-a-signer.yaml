# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: critical-dependent-moves-a-signer
about: A dependent that is declared critical takes the signer along.
cluster:
  nodes: [a, b]
  witnesses: [w]
  resources:
    - group: validator
      members:
        - {primitive: address, agent: "ocf:heartbeat:IPaddr2", parameters: {ip: 192.0.2.10}}
        - {primitive: signer, agent: "systemd:validator", options: {x-drover-other-signer-exit-codes: "78"}}
    - {primitive: exporter, agent: "systemd:exporter", options: {critical: true}}
    - {primitive: power, agent: "stonith:fence_apc", parameters: {pcmk_host_list: "a,b"}}
  constraints:
    - {locate: validator, on: a, score: 1}
    - {colocate: exporter, with: validator, score: INFINITY}
steps:
  - then: [{runs: signer, on: a}]
  - when:
      - fails: {resource: exporter, operation: start, on: a}
      - dies: exporter
      - time-passes: 20s
    then: [{runs: signer, on: b}, {runs: exporter, on: b}]
