# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: crash-during-a-return
about: >
  A switchover returns the promoted role from b to a, with the constraints that the leader stores for that. The demotion finds the
  primary dead, so a may lack data. The primary is recovered on b.
cluster:
  options: {fencing-enabled: false}
  nodes: [a, b]
  resources:
    - clone: db
      options: {promotable: true}
      of: {primitive: replica, agent: "ocf:pacemaker:Stateful"}
  constraints:
    - {locate: db, on: b, score: 20, role: Promoted}
    - {id: amended--primary-db-on-b, locate: db, on: b, score: 0, role: Promoted}
steps:
  - then:
      - {runs: db, on: b, role: Promoted}
  - when:
      - fails: {resource: replica, operation: demote, on: b, code: 7}
      - add-constraint: {id: amended--return-db-on-a, locate: db, on: a, score: INFINITY, role: Promoted}
    then:
      - never: promote db on a
      - {runs: db, on: b, role: Promoted}
