# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: late-block-in-a-long-halt
about: Only the backup gets one more block. Its time is far ahead, but the peer is only one block behind.
cluster: cluster.yaml
steps:
  - step: the chain halts
    when:
      - time-passes: 30s
      - chain: halts
      - time-passes: 12min
    then:
      - {runs: Peer, on: node1}
  - when:
      - check: {name: block, on: node2, value: 1767226340000000}
      - time-passes: 2min
    then:
      - happens: nothing
