# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: both-fail-and-return
about: >
  Both machines lose power. The first one that returns cannot know whether the other still runs the peer, and may not
  fence it without quorum, so it waits. When both have returned, each group starts once.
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
  - step: a power cut
    when:
      - loses-power: [pcmk1, pcmk2]
    then:
      - stopped: [Peer, Ctz]
  - step: one machine is back, alone
    when:
      - comes-up: pcmk1
    then:
      - {quorum: lost, seen-by: pcmk1}
      - stopped: [Peer, Ctz]
      - never: [start VIP1, start peerservice, start VIP2, start ctzservice, fence pcmk2]
      - {because: VIP1, says: quorum}
  - step: the other is back too
    when:
      - comes-up: pcmk2
    then:
      - {quorum: held}
      - {runs: Peer, on: pcmk1}
      - {runs: Ctz, on: pcmk2}
      - in-order: [probe VIP1 on pcmk2, start VIP1 on pcmk1, start peerservice on pcmk1]
      - never: [fence pcmk1, fence pcmk2]
