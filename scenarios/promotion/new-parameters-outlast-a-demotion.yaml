# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: new-parameters-outlast-a-demotion
about: >
  A parameter of the promoted instance changes, and the cluster decides anew after the demotion. The instance still restarts.
  So does one whose parameter changes after it was demoted.
cluster:
  options: {fencing-enabled: false}
  nodes: [a, b]
  resources:
    - clone: db
      options: {promotable: true}
      of:
        primitive: replica
        agent: ocf:pacemaker:Stateful
        parameters:
          - {when: {attribute: release, is: new}, score: 2, values: {state: /run/new}}
          - values: {state: /run/old}
        operations:
          - {operation: monitor, interval: 10s, role: Promoted}
          - {operation: monitor, interval: 11s, role: Unpromoted}
  constraints:
    - {locate: db, on: a, score: 1000, role: Promoted}
steps:
  - then:
      - {runs: db, on: a, role: Promoted}
  - when:
      - node-attributes: {node: a, values: {release: new}}
      - during: {action: demote db on a, event: {leader: changes}}
    then:
      - in-order: [demote db on a, stop db on a, start db on a]
      - {runs: db, on: a, role: Promoted}
  - when:
      - add-constraint: {locate: db, on: b, score: 5000, role: Promoted}
    then:
      - {runs: db, on: b, role: Promoted}
      - never: stop db
  - when:
      - leader: rechecks
    then:
      - happens: nothing
  - when:
      - node-attributes: {node: a, values: {release: old}}
    then:
      - in-order: [stop db on a, start db on a]
      - never: [demote db, stop db on b]
