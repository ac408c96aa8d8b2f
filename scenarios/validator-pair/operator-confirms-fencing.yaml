# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: operator-confirms-fencing
about: >
  The fencing device does not answer because the whole rack has no power. An operator checks the machine there and confirms
  that it is off. That counts like fencing.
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
      - never: start VIP1 on pcmk2
  - when:
      - confirmed-down: pcmk1
    then:
      - {node: pcmk1, is: offline}
      - {runs: Peer, on: pcmk2}
      - stopped: Ctz
      - never: fence pcmk1
