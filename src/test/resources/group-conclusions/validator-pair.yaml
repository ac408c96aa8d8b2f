scenario: validator-pair
about: A hold, ban or preference for the signer alone acts on its address too, and the citizen makes way.
cluster: ../../simulation/validators/unprotected/validator-pair.yaml
always:
  - never-active-twice: peerservice
steps:
  - then:
      - {runs: Peer, on: pcmk1}
  - when:
      - reports: {node: pcmk1, name: avoids, value: peerservice}
    then:
      - {runs: Peer, on: pcmk2}
      - {runs: Ctz, on: pcmk1}
  - when:
      - reports: {node: pcmk1, name: avoids, value: none}
      - reports: {node: pcmk2, name: ban, value: peerservice}
    then:
      - {runs: Peer, on: pcmk1}
      - {runs: Ctz, on: pcmk2}
  - when:
      - reports: {node: pcmk2, name: ban, value: none}
      - reports: {node: pcmk2, name: prefers, value: peerservice}
    then:
      - {runs: Peer, on: pcmk2}
      - {runs: Ctz, on: pcmk1}
  - when:
      - reports: {node: pcmk2, name: prefers, value: none}
      - reports: {node: pcmk2, name: stays, value: peerservice}
      - standby: pcmk2
    then:
      - never: stop Peer
  - when:
      - reports: {node: pcmk2, name: stays, value: none}
    then:
      - {runs: Peer, on: pcmk1}
      - stopped: Ctz
  - when:
      - reports: {node: pcmk1, name: avoids, value: peerservice}
    then:
      - never: stop Peer
  - when:
      - reports: {node: pcmk1, name: not-placed, value: peerservice}
    then:
      - stopped: peerservice
      - never: stop VIP1
  - when:
      - reports: {node: pcmk1, name: not-placed, value: Peer}
    then:
      - stopped: Peer
  - when:
      - reports: {node: pcmk1, name: stopped, value: VIP1}
      - reports: {node: pcmk1, name: not-placed, value: none}
    then:
      - never: start Peer
  - when:
      - reports: {node: pcmk1, name: stopped, value: none}
    then:
      - {runs: Peer, on: pcmk1}
