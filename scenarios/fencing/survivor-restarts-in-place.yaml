# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: survivor-restarts-in-place
about: >
  One of two members is lost, and cannot be fenced. The other one restarts its own service, although the lost one has a service
  that would displace it. It leaves a dependent of that service alone, and promotes nothing. The survivor of a pair sets the
  attribute that this scenario reports.
cluster:
  nodes: [a, b]
  resources:
    - {primitive: db, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}, options: {priority: 10}}
    - {primitive: report, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}}
    - {primitive: app, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}}
    - clone: queues
      options: {promotable: true}
      of: {primitive: queue, agent: "ocf:pacemaker:Stateful", operations: [{operation: monitor, interval: 10s, role: Promoted}]}
    - {primitive: fencer, agent: "stonith:fence_xvm"}
  constraints:
    - {locate: db, on: a, score: INFINITY}
    - {locate: app, on: b, score: 100}
    - {locate: queues, on: b, score: 100, role: Promoted}
    - {colocate: report, with: db, score: -INFINITY}
    - {order: [start db, start app]}
steps:
  - then:
      - {runs: report, on: b}
      - {runs: queues, on: b, role: Promoted}
  - when:
      - fence-device-fails: fencer
      - reports: {node: b, name: "#restarts-in-place", value: app queue report}
      - loses-power: a
    then:
      - never: [stop report, stop app, demote queue]
  - when:
      - dies: report
      - fails: {resource: queue, operation: monitor, on: b, code: 7}
      - time-passes: 20s
    then:
      - happens: start report on b
      - happens: start queue on b
      - never: [start db, stop app, promote queue]
