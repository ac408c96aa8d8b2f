# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: block-time-in-the-future
about: A block time with a wrong unit permits no start. It prolongs only the wait of a signer that ends while it is known.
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
  - step: the backup reports nanoseconds once the peer has ended
    when:
      - standby: node1
      - time-passes: 2s
      - check: {name: block, on: node2, value: 1767225600000000000}
      - time-passes: 20s
    then:
      - stopped: Peer
  - step: the unit is corrected
    when:
      - check: {name: block, on: node2}
      - time-passes: 20s
    then:
      - {runs: Peer, on: node2}
  - step: the peer ends while that block is still known
    when:
      - unstandby: node1
      - time-passes: 1min
      - standby: node2
      - time-passes: 20min
    then:
      - stopped: Peer
  - step: an operator ends the wait
    when:
      - wait-skipped: peer
    then:
      - {runs: Peer, on: node1}
