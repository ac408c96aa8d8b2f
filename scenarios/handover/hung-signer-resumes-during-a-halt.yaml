# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: hung-signer-resumes-during-a-halt
about: Failed checks ban the peer from its node while the chain is halted. No other node can take over, so it returns there.
cluster: cluster.yaml
always:
  - never-signed-twice: peer
steps:
  - step: the peer starts
    when:
      - time-passes: 30s
    then:
      - {runs: Peer, on: node1}
  - step: it hangs twice
    when:
      - chain: halts
      - check: {name: block, on: node1, fails: true}
      - time-passes: 100s
    then:
      - stopped: Peer
  - step: the wait on the backup becomes overdue
    when:
      - check: {name: block, on: node1, value: 1767225630000000}
      - time-passes: 1min
    then:
      - {runs: Peer, on: node1}
