# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: peerservice-fails-once
about: >
  The peer's process dies once. The peer restarts on its node, its address does not move, and the citizen is not affected.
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
      - fails: {resource: peerservice, operation: monitor, on: pcmk1, code: 7}
    then:
      - in-order: [stop peerservice on pcmk1, start peerservice on pcmk1, monitor peerservice on pcmk1]
      - {runs: Peer, on: pcmk1}
      - {runs: Ctz, on: pcmk2}
      - {failures: peerservice, on: pcmk1, count: 1}
      - never: [stop VIP1, start VIP1, stop VIP2, stop ctzservice, fence pcmk1]
