# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: standby
about: >
  An operator puts the active machine in standby. The peer moves without fencing, after its stop was confirmed. The citizen
  stops to make room, and returns when standby ends. The peer does not move back.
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
      - standby: pcmk1
    then:
      - {node: pcmk1, is: standby}
      - in-order:
          [stop peerservice on pcmk1, stop VIP1 on pcmk1, start VIP1 on pcmk2, start peerservice on pcmk2]
      - in-order: [stop ctzservice on pcmk2, stop VIP2 on pcmk2, start VIP1 on pcmk2]
      - {runs: Peer, on: pcmk2}
      - stopped: Ctz
      - never: [fence pcmk1, fence pcmk2]
  - when:
      - unstandby: pcmk1
    then:
      - {node: pcmk1, is: online}
      - {runs: Peer, on: pcmk2}
      - {runs: Ctz, on: pcmk1}
      - never: [stop VIP1, stop peerservice]
