# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: maintenance-mode
about: >
  An operator turns on maintenance mode, and the peer dies meanwhile. The cluster does not act. When maintenance mode ends,
  the peer's monitor detects the failure, and the peer restarts on its node.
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
      - enters-maintenance: cluster
    then:
      - {resource: [VIP1, peerservice, VIP2, ctzservice], is: unmanaged}
      - never: [start VIP1, stop VIP1, start peerservice, stop peerservice, stop VIP2, stop ctzservice]
  - when:
      - dies: peerservice
      - time-passes: 5min
    then:
      - stopped: peerservice
      - {runs: VIP1, on: pcmk1}
      - happens: nothing
  - when:
      - leaves-maintenance: cluster
    then:
      - {resource: [VIP1, peerservice], is: managed}
      - in-order: [stop peerservice on pcmk1, start peerservice on pcmk1]
      - {runs: Peer, on: pcmk1}
      - {runs: Ctz, on: pcmk2}
      - never: [stop VIP1, start VIP1, stop VIP2, fence pcmk1]
