# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: not-eligible
about: >
  An instance on a marked node is not promoted, even with a score of INFINITY. A primary on a marked node keeps its role until it fails.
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
    - {locate: db, on: a, score: 20, role: Promoted}
steps:
  - then:
      - {runs: db, on: a, role: Promoted}
  - when:
      - node-attributes: {node: b, values: {ineligible-replica: "true"}}
      - node-attributes: {node: a, values: {ineligible-replica: void}}
      - add-constraint: {id: to-b, locate: db, on: b, score: INFINITY, role: Promoted}
    then:
      - never: demote db
      - {runs: db, on: a, role: Promoted}
  - when:
      - fails: {resource: replica, operation: monitor, on: a, code: 1}
    then:
      - never: promote db
      - {runs: db, on: [a, b], role: Unpromoted}
