# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: guest
about: >
  A guest node is not unfenced, because its host was unfenced before the virtual machine started. Resources on the guest
  node wait for no other unfencing.
cluster:
  nodes: [a, b]
  resources:
    - {primitive: fabric, agent: "stonith:fence_scsi", options: {provides: unfencing}}
    - {primitive: machine, agent: "ocf:heartbeat:VirtualDomain", options: {remote-node: vm}, operations: {monitor: 20s}}
    - {primitive: web, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}}
    - {clone: db, options: {promotable: true}, of: {primitive: store, agent: "ocf:pacemaker:Stateful"}}
  constraints:
    - {locate: machine, on: a, score: 10}
    - {locate: web, on: vm, score: 10}
    - {locate: db, on: vm, role: Promoted, score: 10}
steps:
  - then:
      - {runs: web, on: vm}
      - {runs: db, on: vm, role: Promoted}
      - in-order: [unfence a, start machine on a, start web on vm]
      - never: fence vm
