# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: clean-shutdown
about: >
  An operator shuts down the active machine for a repair. Its resources stop first, and the peer moves to the other
  machine without fencing. The repaired machine then runs the citizen, and the peer does not move back.
cluster: cluster.yaml
always:
  - never-signed-twice: peerservice
  - never-active-twice: [Peer, Ctz]
  - never-together: [Peer, Ctz]
steps:
  - step: both groups start
    then:
      - {runs: Peer, on: pcmk1}
      - {runs: Ctz, on: pcmk2}
  - when:
      - shuts-down: pcmk1
    then:
      - {node: pcmk1, is: offline}
      - in-order:
          [stop peerservice on pcmk1, stop VIP1 on pcmk1, start VIP1 on pcmk2, start peerservice on pcmk2]
      - in-order: [stop ctzservice on pcmk2, stop VIP2 on pcmk2, start VIP1 on pcmk2]
      - {runs: Peer, on: pcmk2}
      - stopped: Ctz
      - never: [fence pcmk1, fence pcmk2]
  - when:
      - comes-up: pcmk1
    then:
      - {runs: Peer, on: pcmk2}
      - {runs: Ctz, on: pcmk1}
      - never: [stop VIP1, stop peerservice, fence pcmk1]
