# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: signer-waits-for-its-network
about: A signer waits 30 s for the clients' network, and then moves with a handover. Its follower takes the other machine.
cluster: ../validator-pair/cluster.yaml
always:
  - never-signed-twice: peerservice
steps:
  - when: [{time-passes: 1min}]
    then: [{runs: Peer, on: pcmk1}]
  - when: [{network: {loses-clients: pcmk1}}, {time-passes: 25s}, {network: heals}, {time-passes: 1min}]
    then: [{happens: nothing}]
  - when: [{network: {loses-clients: pcmk1}}, {time-passes: 2min}]
    then:
      - {happens: start peerservice on pcmk2, at-least: 5s, within: 20s, after: stop peerservice on pcmk1}
      - {runs: Ctz, on: pcmk1}
      - never: fence pcmk1
  - when: [{network: heals}, {time-passes: 10min}]
    then: [{happens: nothing}]
