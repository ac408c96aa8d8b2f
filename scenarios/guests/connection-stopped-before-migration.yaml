# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: connection-stopped-before-migration
about: >
  The cluster plans again after it has closed the connection to a guest node for a live migration. It cannot tell what runs
  there, so it restarts the virtual machine on the new host instead.
cluster:
  nodes: [a, b]
  resources:
    - {primitive: fencer, agent: "stonith:fence_dummy"}
    - {primitive: machine, agent: "ocf:heartbeat:VirtualDomain", options: {remote-node: vm, allow-migrate: true}}
    - {primitive: web, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}}
  constraints:
    - {locate: machine, on: a, score: 10}
    - {locate: web, on: vm, score: 10}
steps:
  - then:
      - {runs: web, on: vm}
  - when:
      - standby: a
      - during: {action: stop vm on a, event: {leader: changes}}
    then:
      - in-order: [stop machine on a, start machine on b, start web on vm]
      - never: migrate machine
