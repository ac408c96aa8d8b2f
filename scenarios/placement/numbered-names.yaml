# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: numbered-names
about: >
  A resource whose name ends in a number is not an instance of the resource without that number. Both run, on different
  nodes.
cluster:
  options: {fencing-enabled: false}
  nodes: [a, b]
  resources:
    - {primitive: signer, agent: "systemd:signer"}
    - {primitive: signer-1, agent: "systemd:signer-1"}
always:
  - never-active-twice: signer
steps:
  - then:
      - {runs: signer, on: a}
      - {runs: signer-1, on: b}
  - when:
      - resource-options: {resource: signer, values: {target-role: Stopped}}
    then:
      - stopped: signer
      - {runs: signer-1, on: b}
  - when:
      - standby: b
    then:
      - never: start signer
      - {runs: signer-1, on: a}
