# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: backup-node-loses-power
about: >
  The machine that runs the citizen loses power. It is fenced to make sure that it is off, and the peer is not affected.
  The citizen stays stopped until its machine returns, and then starts there without an operator.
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
      - loses-power: pcmk2
    then:
      - happens: fence pcmk2
      - {node: pcmk2, is: offline}
      - {runs: Peer, on: pcmk1}
      - stopped: Ctz
      - never: [stop VIP1, stop peerservice, start VIP2 on pcmk1, fence pcmk1]
      - {because: fence pcmk2, says: no longer part of the cluster}
      - {because: Ctz, says: Ctz-with-Peer}
  - when:
      - comes-up: pcmk2
    then:
      - {runs: Peer, on: pcmk1}
      - {runs: Ctz, on: pcmk2}
      - in-order: [start VIP2 on pcmk2, start ctzservice on pcmk2]
      - never: [stop VIP1, stop peerservice]
