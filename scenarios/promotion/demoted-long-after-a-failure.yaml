# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: demoted-long-after-a-failure
about: >
  An instance fails, restarts, and is promoted again. A later switchover only demotes it, because it has recovered. After
  another failure, a new decision during the demotion does not omit the restart.
cluster:
  options: {fencing-enabled: false}
  nodes: [a, b]
  resources:
    - clone: db
      options: {promotable: true}
      of:
        primitive: replica
        agent: ocf:pacemaker:Stateful
        operations:
          - {operation: monitor, interval: 10s, role: Promoted}
          - {operation: monitor, interval: 11s, role: Unpromoted}
  constraints:
    - {locate: db, on: a, score: 1000, role: Promoted}
steps:
  - then:
      - {runs: db, on: a, role: Promoted}
  - when:
      - fails: {resource: replica, operation: monitor, on: a, code: 9}
    then:
      - in-order: [stop db on a, start db on a, promote db on a]
  - when:
      - add-constraint: {id: switchover, locate: db, on: b, score: 5000, role: Promoted}
      - during: {action: promote db on b, event: {leader: changes}}
    then:
      - {runs: db, on: b, role: Promoted}
      - never: stop db
  - when:
      - leader: rechecks
    then:
      - happens: nothing
  - when:
      - remove-constraint: switchover
    then:
      - {runs: db, on: a, role: Promoted}
  - when:
      - fails: {resource: replica, operation: monitor, on: a, code: 9}
      - during: {action: demote db on a, event: {leader: changes}}
    then:
      - in-order: [demote db on a, stop db on a, start db on a]
