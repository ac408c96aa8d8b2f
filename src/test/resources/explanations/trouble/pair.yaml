options: {priority-fencing-delay: 15s}
nodes: [n1, n2]
witnesses: []
defaults:
  resource: {resource-stickiness: 100, migration-threshold: 2}
resources:
  - primitive: web
    agent: systemd:web
    operations: {monitor: 10s}
    checks:
      up: {http: "http://127.0.0.1:8000/up", interval: 2s, failures: 2}
  - {primitive: address, agent: "ocf:heartbeat:IPaddr2", parameters: {ip: 192.0.2.10}, operations: {monitor: 10s}}
  - clone: db-clone
    options: {promotable: true, priority: 10}
    of: {primitive: db, agent: "ocf:pacemaker:Stateful"}
  - {primitive: power, agent: "stonith:fence_apc", parameters: {pcmk_host_list: "n1 n2", ip: 192.0.2.101, username: power}}
constraints:
  - {id: web-at-home, locate: web, on: n1, score: 50}
  - {id: address-with-web, colocate: address, with: web, score: INFINITY}
  - {id: web-first, order: [start web, start address]}
