# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: awaited-stop-of-a-sidecar-fences
about: A sidecar whose stop the signer would wait for is fenced if that stop fails.
cluster:
  nodes: [a, b]
  witnesses: [w]
  resources:
    - group: validator
      members:
        - {primitive: address, agent: "ocf:heartbeat:IPaddr2", parameters: {ip: 192.0.2.10}}
        - {primitive: signer, agent: "systemd:validator", options: {x-drover-other-signer-exit-codes: "78"}}
    - {primitive: exporter, agent: "systemd:exporter"}
    - {primitive: power, agent: "stonith:fence_apc", parameters: {pcmk_host_list: "a,b"}}
  constraints:
    - {locate: validator, on: a, score: 1}
    - {colocate: exporter, with: validator, score: INFINITY}
    - {order: [validator, exporter]}
steps:
  - then: [{runs: signer, on: a}]
  - when:
      - fails: {resource: exporter, operation: stop, on: a}
      - dies: exporter
      - time-passes: 1min
    then: [{happens: fence a}, {runs: signer, on: b}]
