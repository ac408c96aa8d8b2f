# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: demotion-fails-without-fencing
about: >
  A demotion inherits on-fail fence from the promoted monitor. Fencing is disabled, so the instance is stopped instead, and the other
  resources of its node keep running.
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
          monitor: {interval: 10s, role: Promoted, on-fail: fence}
    - {primitive: web, agent: "ocf:pacemaker:Dummy"}
  constraints:
    - {locate: db, on: a, score: 20, role: Promoted}
    - {locate: web, on: a, score: 20}
steps:
  - then:
      - {runs: db, on: a, role: Promoted}
  - when:
      - fails: {resource: replica, operation: demote, on: a}
      - add-constraint: {locate: db, on: b, score: 1000, role: Promoted}
    then:
      - in-order: [stop db on a, promote db on b]
      - never: [start db on a, stop web]
      - {runs: web, on: a}
