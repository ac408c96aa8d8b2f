# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: agents-set-attributes
about: >
  The agents write attributes during a switchover. The promotion is announced once, and the address follows it.
cluster: cluster.yaml
steps:
  - when:
      - agent-sets: {resource: db, operation: pre-promote, name: position, value: 42, private: true}
      - agent-sets: {resource: db, operation: promote, name: master-db, value: 1000}
    then:
      - in-order: [pre-promote db on b, promote db on a, post-promote db on b, start address on a]
  - when:
      - add-constraint: {locate: dbs, on: a, role: Promoted, score: -INFINITY}
    then:
      - in-order: [demote db on a, post-demote db on c, promote db on b, post-promote db on c, start address on b]
  - step: the score that the agent has set keeps the primary on b
    when:
      - remove-constraint: dbs-on-a
    then:
      - {runs: dbs, on: b, role: Promoted}
