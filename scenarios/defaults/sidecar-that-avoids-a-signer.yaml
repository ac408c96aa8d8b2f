# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: sidecar-that-avoids-a-signer
about: A service that cannot start on the other node does not make the signer change places with it.
cluster:
  nodes: [a, b]
  witnesses: [w]
  resources:
    - group: validator
      members:
        - {primitive: address, agent: "ocf:heartbeat:IPaddr2", parameters: {ip: 192.0.2.10}}
        - {primitive: signer, agent: "systemd:validator", options: {x-drover-other-signer-exit-codes: "78"}}
    - {primitive: backup, agent: "systemd:backup"}
    - {primitive: power, agent: "stonith:fence_apc", parameters: {pcmk_host_list: "a,b"}}
  constraints:
    - {locate: validator, on: a, score: 1}
    - {colocate: backup, with: validator, score: -INFINITY}
steps:
  - then: [{runs: signer, on: a}]
  - when:
      - fails: {resource: backup, operation: start, on: b}
      - dies: backup
      - time-passes: 20s
    then: [{never: stop signer}, {stopped: backup}]
