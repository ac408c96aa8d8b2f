# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: demotion-finds-nothing
about: >
  The demotion of an instance reports that the instance is not running. The cluster starts the instance again.
cluster:
  options: {fencing-enabled: false}
  nodes: [a, b]
  resources:
    - clone: db
      options: {promotable: true}
      of: {primitive: replica, agent: "ocf:pacemaker:Stateful"}
  constraints:
    - {locate: db, on: a, score: 20, role: Promoted}
steps:
  - then:
      - {runs: db, on: a, role: Promoted}
  - when:
      - dies: {resource: replica, on: a}
      - fails: {resource: replica, operation: demote, on: a, code: 7}
      - resource-options: {resource: db, values: {target-role: Unpromoted}}
    then:
      - happens: start db on a
      - {runs: db, on: [a, b], role: Unpromoted}
      - unnoticed: replica
