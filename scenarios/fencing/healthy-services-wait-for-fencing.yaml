# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: healthy-services-wait-for-fencing
about: >
  The node of a database is lost, and cannot be fenced. The report makes room for the database, its exporter follows it, and
  the application restarts with the database. All three keep running until the database can start.
cluster:
  nodes: [a, b, c]
  resources:
    - {primitive: db, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}, options: {priority: 10}}
    - {primitive: report, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}}
    - {primitive: exporter, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}}
    - {primitive: app, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}}
    - {primitive: fencer, agent: "stonith:fence_xvm"}
  constraints:
    - {locate: db, on: a, score: INFINITY}
    - {locate: db, on: c, score: -INFINITY}
    - {locate: report, on: c, score: -INFINITY}
    - {locate: app, on: c, score: 100}
    - {colocate: report, with: db, score: -INFINITY}
    - {colocate: exporter, with: report, score: INFINITY}
    - {order: [start db, start app]}
always:
  - never-together: [db, report]
steps:
  - then:
      - {runs: db, on: a}
      - {runs: exporter, on: b}
      - {runs: app, on: c}
  - when:
      - fence-device-fails: fencer
      - loses-power: a
      - time-passes: 5min
    then:
      - never: [stop report, stop exporter, stop app, start db]
  - when:
      - fence-device-repaired: fencer
    then:
      - in-order: [fence a, stop report on b, start db on b, start app on c]
      - in-order: [fence a, stop app on c]
      - stopped: exporter
