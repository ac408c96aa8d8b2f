# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: quorum-lost-and-regained
about: >
  The membership layer reports the loss of quorum, and no-quorum-policy is stop. Both groups stop in order and stay stopped
  until quorum is regained.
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
      - quorum: lost
    then:
      - in-order: [stop peerservice on pcmk1, stop VIP1 on pcmk1]
      - in-order: [stop ctzservice on pcmk2, stop VIP2 on pcmk2]
      - stopped: [Peer, Ctz]
      - never: [fence pcmk1, fence pcmk2, start VIP1, start VIP2]
      - {because: stop VIP1 on pcmk1, says: quorum}
  - step: nothing changes while it is gone
    when:
      - time-passes: 10min
    then:
      - stopped: [Peer, Ctz]
      - happens: nothing
  - when:
      - quorum: regained
    then:
      - in-order: [start VIP1 on pcmk1, start peerservice on pcmk1]
      - {runs: Peer, on: pcmk1}
      - {runs: Ctz, on: pcmk2}
