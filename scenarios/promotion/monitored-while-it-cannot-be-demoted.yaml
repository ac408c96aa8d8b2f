# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: monitored-while-it-cannot-be-demoted
about: >
  A primary that cannot be demoted, because a blocked resource needs it, keeps the monitor of its role.
cluster:
  options: {fencing-enabled: false}
  nodes: [a, b]
  resources:
    - clone: db
      options: {promotable: true}
      of:
        primitive: replica
        agent: "ocf:pacemaker:Stateful"
        operations:
          - {operation: monitor, interval: 9s, role: Promoted}
          - {operation: monitor, interval: 10s, role: Unpromoted}
    - {primitive: web, agent: "ocf:pacemaker:Dummy", operations: [{operation: monitor, interval: 10s, on-fail: block}]}
  constraints:
    - {locate: db, on: a, score: 20, role: Promoted}
    - {order: [promote db, start web]}
steps:
  - then:
      - {runs: db, on: a, role: Promoted}
  - when:
      - fails: {resource: web, operation: monitor, code: 1, times: 1}
    then:
      - {resource: web, is: blocked}
  - when:
      - resource-options: {resource: db, values: {target-role: Unpromoted}}
    then:
      - {runs: db, on: a, role: Promoted}
      - never: [demote db, monitor db on a]
