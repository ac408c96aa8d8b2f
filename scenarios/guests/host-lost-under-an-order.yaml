# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: host-lost-under-an-order
about: >
  A resource in a guest is ordered after the guest's machine, whose host is lost. Its stop cannot precede that of the machine.
cluster:
  nodes: [a, b, c]
  resources:
    - {primitive: fencer, agent: "stonith:fence_dummy"}
    - {primitive: machine, agent: "ocf:heartbeat:VirtualDomain", options: {remote-node: vm}}
    - {primitive: web, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}}
  constraints:
    - {locate: machine, on: c, score: 10}
    - {locate: web, on: vm, score: 10}
    - {order: [machine, web]}
steps:
  - then:
      - {runs: web, on: vm}
  - when:
      - loses-power: c
    then:
      - in-order: [fence c, start machine, start web on vm]
