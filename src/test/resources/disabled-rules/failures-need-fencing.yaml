scenario: failures-need-fencing
about: A failed monitor and a failed stop need fencing
cluster:
  nodes: [a, b, c]
  witnesses: [v, w]
  resources:
    - {primitive: db, agent: "systemd:db", operations: {monitor: {interval: 10s, on-fail: fence}}}
    - {primitive: web, agent: "systemd:web", operations: {monitor: 10s}}
    - {primitive: pdu, agent: "stonith:fence_apc", parameters: {ip: 192.0.2.1, pcmk_host_list: "a b c"}}
  constraints:
    - {locate: db, on: a, score: 100}
    - {locate: web, on: b, score: 100}
steps:
  - step: everything starts
  - step: the database dies
    when: [{dies: db}, {time-passes: 30s}]
  - step: the web server dies, and cannot be stopped
    when: [{fails: {resource: web, operation: stop, on: b}}, {dies: web}, {time-passes: 30s}]
