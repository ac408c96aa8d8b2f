# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: overdue-wait-returns-to-the-record
about: If no machine gets a newer block, the signer waits on the one that has its record of signatures.
cluster: cluster.yaml
always:
  - never-signed-twice: peer
steps:
  - step: the signer starts
    when:
      - time-passes: 1min
    then:
      - {runs: peer, on: node1}
  - step: its machine reboots during a halt, while the backup is in standby
    when:
      - chain: halts
      - standby: node2
      - loses-power: node1
      - comes-up: node1
      - time-passes: 3min
    then:
      - {runs: citizen, on: node1}
  - step: the backup is tried
    when:
      - unstandby: node2
      - time-passes: 30s
    then:
      - {runs: citizen, on: node2}
  - step: it has no newer block
    when:
      - time-passes: 3min
    then:
      - {runs: citizen, on: node1}
  - step: nothing moves any more
    when:
      - time-passes: 6h
    then:
      - never: stop citizen
