# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: monitored-while-promotion-is-blocked
about: >
  An instance cannot be promoted, because a resource that it needs for that is disabled. It is still monitored.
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
    - {primitive: licence, agent: "ocf:pacemaker:Dummy", options: {target-role: Stopped}}
  constraints:
    - {locate: db, on: a, score: 20, role: Promoted}
    - {order: [start licence, promote db]}
steps:
  - then:
      - never: promote db
      - happens: monitor db on a
  - when:
      - resource-options: {resource: licence, values: {target-role: Started}}
      - time-passes: 1min
    then:
      - {runs: db, on: a, role: Promoted}
      - never: stop db
  - when:
      - resource-options: {resource: licence, values: {target-role: Stopped}}
      - time-passes: 1min
    then:
      - in-order: [demote db on a, monitor db on a]
      - never: stop db
