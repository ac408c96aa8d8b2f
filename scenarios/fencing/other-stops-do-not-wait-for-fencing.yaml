# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: other-stops-do-not-wait-for-fencing
about: >
  While fencing fails, three services would have to make room for a database. One is disabled, one is banned, and one depends on
  a disk that fails. Each of them stops at once.
cluster:
  nodes: [a, b, c]
  resources:
    - {primitive: db, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}, options: {priority: 10}}
    - {primitive: disabled, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}}
    - {primitive: banned, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}}
    - group: stack
      members:
        - {primitive: disk, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}}
        - {primitive: app, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}}
    - {primitive: fencer, agent: "stonith:fence_xvm"}
  constraints:
    - {locate: db, on: a, score: INFINITY}
    - {locate: db, on: b, score: INFINITY}
    - {locate: disabled, on: b, score: 10}
    - {locate: banned, on: b, score: 10}
    - {locate: stack, on: b, score: 10}
    - {colocate: disabled, with: db, score: -INFINITY}
    - {colocate: banned, with: db, score: -INFINITY}
    - {colocate: stack, with: db, score: -INFINITY}
steps:
  - then:
      - {runs: db, on: a}
  - when:
      - fence-device-fails: fencer
      - loses-power: a
    then:
      - {runs: disabled, on: b}
      - {runs: banned, on: b}
      - {runs: stack, on: b}
  - when:
      - resource-options: {resource: disabled, values: {target-role: Stopped}}
      - add-constraint: {locate: banned, on: b, score: -INFINITY}
      - fails: {resource: disk, operation: monitor, on: b}
    then:
      - stopped: [disabled, banned, stack, db]
