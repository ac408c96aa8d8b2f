# yaml-language-server: $schema=../schema/scenario.schema.json
scenario: hot-validator
about: The active validator leaves a hot node, although the backup is sticky on the only other one. The two swap.
cluster: ../../scenarios/validator-pair/cluster.yaml
always:
  - never-together: [Peer, Ctz]
steps:
  - then: [{runs: Peer, on: pcmk1}]
  - when: [{reports: {node: pcmk1, name: temperature, value: 95}}]
    then:
      - {runs: Peer, on: pcmk2}
      - {runs: Ctz, on: pcmk1}
      - {because: Peer, says: temperature}
