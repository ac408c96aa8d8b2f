# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: active-node-stops-answering
about: >
  The daemon dies on the active machine, and the peer keeps running there unmanaged. The other machine cannot distinguish
  that from a power failure. It fences the first one before it starts anything, so the peer never runs twice.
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
      - stops-answering: pcmk1
    then:
      - in-order: [fence pcmk1, start VIP1 on pcmk2, start peerservice on pcmk2]
      - {node: pcmk1, is: offline}
      - {runs: Peer, on: pcmk2}
      - stopped: Ctz
