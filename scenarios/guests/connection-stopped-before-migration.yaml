# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: connection-stopped-before-migration
about: >
  The leader changes while the connection to a guest node is closed for a live migration. The new leader continues the
  migration, and the resources in the guest keep running.
cluster:
  nodes: [a, b]
  resources:
    - {primitive: fencer, agent: "stonith:fence_dummy"}
    - {primitive: machine, agent: "ocf:heartbeat:VirtualDomain", options: {remote-node: vm, allow-migrate: true}}
    - {primitive: web, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}}
  constraints:
    - {locate: machine, on: a, score: 10}
    - {locate: web, on: vm, score: 10}
remote-nodes: connections
steps:
  - then:
      - {runs: web, on: vm}
  - when:
      - standby: a
      - during: {action: stop vm on a, event: {leader: changes}}
    then:
      - in-order: [stop vm on a, migrate machine, start vm on b]
      - never: [stop web, start web]
      - {runs: web, on: vm}
