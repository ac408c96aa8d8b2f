# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: monitor-lowers-the-score
about: >
  The primary's monitor lowers its promotion score, which causes a switchover. A notification that fails does not stop it.
cluster: cluster.yaml
steps:
  - then:
      - {runs: dbs, on: a, role: Promoted}
  - when:
      - agent-sets: {resource: db, operation: monitor, on: a, name: master-db, value: -1}
      - fails: {resource: db, operation: pre-promote, on: c}
      - time-passes: 15s
    then:
      - in-order: [demote db on a, promote db on b, post-promote db on c, start address on b]
