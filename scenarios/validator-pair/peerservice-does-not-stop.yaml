# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: peerservice-does-not-stop
about: >
  The peer fails and then cannot be stopped. Whether it still signs is unknown, so the machine is fenced before the peer
  starts on the other one.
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
      - fails: {resource: peerservice, operation: stop, on: pcmk1, times: always}
      - fails: {resource: peerservice, operation: monitor, on: pcmk1}
    then:
      - in-order: [fence pcmk1, start VIP1 on pcmk2, start peerservice on pcmk2]
      - in-order: [stop ctzservice on pcmk2, stop VIP2 on pcmk2, start VIP1 on pcmk2]
      - {runs: Peer, on: pcmk2}
      - stopped: Ctz
      - {because: fence pcmk1, says: peerservice}
