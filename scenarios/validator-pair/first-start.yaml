# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: first-start
about: >
  Both machines boot for the first time. Nothing starts before both were probed. The key may just have signed elsewhere,
  so the citizen fetches a new block for the peer. Then each group starts on its own machine, first the address and then the service.
cluster: cluster.yaml
start: unseen
always:
  - never-signed-twice: peerservice
  - never-active-twice: [Peer, Ctz]
  - never-together: [Peer, Ctz]
steps:
  - step: both machines come up
    when:
      - comes-up: [pcmk1, pcmk2]
    then:
      - {node: [pcmk1, pcmk2], is: online}
      - {runs: Peer, on: pcmk1}
      - {runs: Ctz, on: pcmk2}
      - {runs: fence-pcmk1, on: pcmk2}
      - {runs: fence-pcmk2, on: pcmk1}
      - in-order: [probe VIP1 on pcmk2, start VIP1 on pcmk1, start peerservice on pcmk1, monitor peerservice on pcmk1]
      - in-order: [probe VIP2 on pcmk1, start VIP2 on pcmk2, start ctzservice on pcmk2]
      - never: [fence pcmk1, fence pcmk2, stop VIP1, stop VIP2 on pcmk2]
      - in-order: [start ctzservice on pcmk1, stop ctzservice on pcmk1, start peerservice on pcmk1]
  - step: the cluster rechecks
    then:
      - happens: nothing
