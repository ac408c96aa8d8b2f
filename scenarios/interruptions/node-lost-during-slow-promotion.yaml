# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: node-lost-during-slow-promotion
about: >
  Fencing, and the recovery of an unrelated service, do not wait for a promotion that takes ten minutes.
cluster: cluster.yaml
steps:
  - then:
      - {runs: mail, on: c}
  - when:
      - hangs: {resource: db, operation: promote, on: b}
      - add-constraint: {locate: dbs, on: a, role: Promoted, score: -INFINITY}
      - during: {action: promote db on b, event: {loses-power: c}}
    then:
      - in-order: [fence c, start mail, post-promote db on a, post-stop db on a, promote db on b, start address on b]
