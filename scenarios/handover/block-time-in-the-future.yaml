# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: block-time-in-the-future
about: A block time with a wrong unit permits no start, and does not prolong the wait once it is corrected.
cluster: cluster.yaml
always:
  - never-signed-twice: peer
  - never-together: [Peer, citizen]
steps:
  - step: the peer starts
    when:
      - time-passes: 20s
    then:
      - {runs: Peer, on: node1}
      - {runs: citizen, on: node2}
  - step: the backup reports nanoseconds
    when:
      - check: {name: block, on: node2, value: 1767225600000000000}
      - time-passes: 5s
      - standby: node1
      - time-passes: 20s
    then:
      - stopped: Peer
  - step: the unit is corrected
    when:
      - check: {name: block, on: node2}
      - time-passes: 20s
    then:
      - {runs: Peer, on: node2}
