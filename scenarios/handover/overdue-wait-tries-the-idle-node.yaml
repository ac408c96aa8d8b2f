# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: overdue-wait-tries-the-idle-node
about: The backup gets no blocks, so the signer takes its follower to the machine that is back, and waits for a block there.
cluster: cluster.yaml
always:
  - never-signed-twice: peer
  - never-together: [peer, citizen]
steps:
  - step: the signer starts
    when:
      - time-passes: 1min
    then:
      - {runs: peer, on: node1}
  - step: its machine fails while the backup gets no blocks
    when:
      - lags: {node: node2}
      - loses-power: node1
    then:
      - stopped: peer
  - step: the machine is back
    when:
      - comes-up: node1
      - time-passes: 2min
    then:
      - {happens: start peer, after: start citizen}
      - {runs: peer, on: node1}
