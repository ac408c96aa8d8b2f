# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: demoted-by-somebody-else
about: >
  The monitor of the promoted role reports that the instance is running unpromoted, because an operator demoted it without
  the cluster. This counts as a failure, and the cluster recovers the instance.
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
      - started-manually: {resource: replica, on: a}
      - time-passes: 1min
    then:
      - in-order: [stop db on a, promote db on a]
      - {runs: db, on: a, role: Promoted}
