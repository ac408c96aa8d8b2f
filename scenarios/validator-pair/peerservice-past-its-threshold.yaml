# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: peerservice-past-its-threshold
about: >
  The peer's process keeps dying on one machine. It restarts there twice. The third failure bans it from the machine, and the
  two groups exchange their machines. Each one has stopped on a machine before the other starts there.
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
  - step: the first failure
    when:
      - fails: {resource: peerservice, operation: monitor, on: pcmk1, code: 7}
    then:
      - {runs: Peer, on: pcmk1}
      - {failures: peerservice, on: pcmk1, count: 1}
      - never: start VIP1 on pcmk2
  - step: the second failure
    when:
      - fails: {resource: peerservice, operation: monitor, on: pcmk1, code: 7}
    then:
      - {runs: Peer, on: pcmk1}
      - {failures: peerservice, on: pcmk1, count: 2}
      - never: start VIP1 on pcmk2
  - step: the third failure
    when:
      - fails: {resource: peerservice, operation: monitor, on: pcmk1, code: 7}
    then:
      - {failures: peerservice, on: pcmk1, count: 3}
      - {runs: Peer, on: pcmk2}
      - {runs: Ctz, on: pcmk1}
      - in-order:
          [stop peerservice on pcmk1, stop VIP1 on pcmk1, start VIP1 on pcmk2, start peerservice on pcmk2]
      - in-order: [stop ctzservice on pcmk2, stop VIP2 on pcmk2, start VIP1 on pcmk2]
      - in-order: [stop VIP1 on pcmk1, start VIP2 on pcmk1, start ctzservice on pcmk1]
      - never: [fence pcmk1, fence pcmk2, start peerservice on pcmk1]
      - {because: stop VIP1 on pcmk1, says: peerservice}
  - step: the operator has fixed it and cleans up
    when:
      - cleaned-up: {resource: peerservice, on: pcmk1}
    then:
      - {failures: peerservice, on: pcmk1, count: 0}
      - {runs: Peer, on: pcmk2}
      - {runs: Ctz, on: pcmk1}
      - never: [stop VIP1, stop peerservice, stop VIP2]
