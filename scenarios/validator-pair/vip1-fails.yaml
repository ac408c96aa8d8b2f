# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: vip1-fails
about: >
  The peer's address disappears from the interface. The service needs the address, so it stops before the address
  restarts, and starts after it. Both stay on their machine.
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
      - fails: {resource: VIP1, operation: monitor, on: pcmk1, code: 7}
    then:
      - in-order:
          [stop peerservice on pcmk1, stop VIP1 on pcmk1, start VIP1 on pcmk1, start peerservice on pcmk1]
      - {runs: Peer, on: pcmk1}
      - {runs: Ctz, on: pcmk2}
      - {failures: VIP1, on: pcmk1, count: 1}
      - {failures: peerservice, on: pcmk1, count: 0}
      - never: [stop VIP2, stop ctzservice, fence pcmk1, start VIP1 on pcmk2]
      - {because: stop peerservice on pcmk1, says: VIP1}
