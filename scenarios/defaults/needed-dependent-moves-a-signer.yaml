# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: needed-dependent-moves-a-signer
about: A dependent that the signer needs in order to start is no sidecar.
cluster:
  nodes: [a, b]
  witnesses: [w]
  resources:
    - group: validator
      members:
        - {primitive: address, agent: "ocf:heartbeat:IPaddr2", parameters: {ip: 192.0.2.10}}
        - {primitive: signer, agent: "systemd:validator", options: {x-drover-other-signer-exit-codes: "78"}}
    - {primitive: tunnel, agent: "systemd:tunnel"}
    - {primitive: power, agent: "stonith:fence_apc", parameters: {pcmk_host_list: "a,b"}}
  constraints:
    - {locate: validator, on: a, score: 1}
    - {colocate: tunnel, with: validator, score: INFINITY}
    - {order: [tunnel, validator]}
steps:
  - then: [{runs: signer, on: a}]
  - when:
      - fails: {resource: tunnel, operation: start, on: a}
      - dies: tunnel
      - time-passes: 20s
    then: [{runs: signer, on: b}, {runs: tunnel, on: b}]
