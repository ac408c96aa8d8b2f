# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: active-node-loses-power
about: >
  The machine that runs the peer loses power. The other machine cannot detect that. It must fence the first one, and stop the
  citizen to make room. When the machine returns, the citizen starts on it, and the peer keeps its node.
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
      - loses-power: pcmk1
    then:
      - {node: pcmk1, is: offline}
      - in-order: [fence pcmk1, start VIP1 on pcmk2, start peerservice on pcmk2]
      - in-order: [stop ctzservice on pcmk2, stop VIP2 on pcmk2, start VIP1 on pcmk2]
      - {runs: Peer, on: pcmk2}
      - stopped: Ctz
      - {because: fence pcmk1, says: no longer part of the cluster}
      - {because: stop ctzservice on pcmk2, says: node availability}
      - {because: Ctz, says: Ctz-with-Peer}
  - when:
      - comes-up: pcmk1
    then:
      - {node: pcmk1, is: online}
      - {runs: Peer, on: pcmk2}
      - {runs: Ctz, on: pcmk1}
      - in-order: [probe VIP1 on pcmk1, start VIP2 on pcmk1, start ctzservice on pcmk1]
      - never: [stop VIP1, stop peerservice, start VIP1, start peerservice, fence pcmk1]
