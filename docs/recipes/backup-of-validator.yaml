# yaml-language-server: $schema=../schema/scenario.schema.json
scenario: backup-of-validator
about: A hold of one member ends for the whole group if another member cannot restart, and never lets half of it start.
cluster: ../../scenarios/validator-pair/cluster.yaml
steps:
  - then:
      - {runs: Peer, on: pcmk1}
  - when:
      - reports: {node: pcmk2, name: backup, value: peerservice}
      - fails: {resource: VIP1, operation: start, on: pcmk1, times: 1}
      - dies: VIP1
      - time-passes: 1min
    then:
      - {runs: Peer, on: pcmk2}
  - when:
      - cleaned-up: VIP1
      - reports: {node: pcmk2, name: backup, value: VIP1}
      - fails: {resource: peerservice, operation: start, on: pcmk2, times: 1}
      - dies: peerservice
      - time-passes: 2min
    then:
      - {runs: Peer, on: pcmk1}
  - when:
      - cleaned-up: peerservice
      - reports: {node: pcmk2, name: backup, value: peerservice}
      - loses-power: pcmk1
    then:
      - never: start VIP1
      - {runs: Ctz, on: pcmk2}
