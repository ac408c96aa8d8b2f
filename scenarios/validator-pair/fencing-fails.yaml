# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: fencing-fails
about: >
  The machine that runs the peer loses power, and its fencing device does not answer. The peer may still be signing, so it
  does not start on the other machine, and the report contains the reason. The citizen keeps following the chain. The
  peer starts as soon as the device works.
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
      - fence-device-fails: fence-pcmk1
      - loses-power: pcmk1
    then:
      - {node: pcmk1, is: unclean}
      - stopped: Peer
      - {runs: Ctz, on: pcmk2}
      - never: [start VIP1 on pcmk2, start peerservice on pcmk2]
      - {because: pcmk1, says: no longer part of the cluster}
      - {because: VIP1, says: pcmk1}
  - when:
      - fence-device-repaired: fence-pcmk1
    then:
      - {node: pcmk1, is: offline}
      - in-order: [fence pcmk1, stop ctzservice on pcmk2, start VIP1 on pcmk2, start peerservice on pcmk2]
      - {runs: Peer, on: pcmk2}
      - stopped: Ctz
