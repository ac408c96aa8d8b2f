# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: network-split
about: >
  Both machines run but cannot reach each other. With two nodes each side keeps quorum, sees the other as lost, and wants to
  fence it. The side that runs the peer fences at once. The other one waits for priority-fencing-delay, and is off before
  that ends. So the peer keeps running, on one machine only.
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
      - network: {splits: [[pcmk1], [pcmk2]]}
    then:
      - {quorum: held, seen-by: pcmk1}
      - happens: fence pcmk2
      - {node: pcmk2, is: offline, seen-by: pcmk1}
      - {runs: Peer, on: pcmk1}
      - stopped: Ctz
      - never: [fence pcmk1, stop VIP1, stop peerservice, start VIP1 on pcmk2, start VIP2 on pcmk1]
      - {because: fence pcmk2, says: no longer part of the cluster}
  - step: the network is repaired and the machine boots
    when:
      - network: heals
      - comes-up: pcmk2
    then:
      - {node: [pcmk1, pcmk2], is: online}
      - {runs: Peer, on: pcmk1}
      - {runs: Ctz, on: pcmk2}
      - never: [stop VIP1, stop peerservice, fence pcmk1, fence pcmk2]
