scenario: without-fencing
about: Without fencing, a promoted instance dies and a start fails
cluster:
  options: {fencing-enabled: false}
  nodes: [a, b, c]
  resources:
    - clone: dbs
      options: {promotable: true}
      of:
        primitive: db
        agent: "ocf:pacemaker:Stateful"
        operations: [{operation: monitor, interval: 10s, role: Promoted}, {operation: monitor, interval: 11s, role: Unpromoted}]
    - {primitive: web, agent: "systemd:web", operations: {monitor: {interval: 10s, on-fail: fence}}}
    - {primitive: app, agent: "systemd:app", operations: {monitor: 10s}}
  constraints:
    - {locate: dbs, on: a, role: Promoted, score: 100}
    - {locate: app, on: b, score: 100}
steps:
  - step: everything starts
  - step: the promoted instance and the web server die
    when: [{dies: {resource: db, on: a}}, {dies: web}, {time-passes: 30s}]
  - step: a service dies, and cannot start again
    when: [{fails: {resource: app, operation: start, on: b}}, {dies: app}, {time-passes: 30s}]
