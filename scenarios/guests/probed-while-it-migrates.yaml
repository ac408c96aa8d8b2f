# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: probed-while-it-migrates
about: >
  A service that was never probed on a guest node is enabled while the guest's machine migrates live. The guest keeps running,
  so the service is probed there before it starts on a member.
cluster:
  nodes: [a, b]
  resources:
    - {primitive: fencer, agent: "stonith:fence_dummy"}
    - {primitive: machine, agent: "ocf:heartbeat:VirtualDomain", options: {remote-node: vm, allow-migrate: true}}
    - {primitive: web, agent: "ocf:pacemaker:Dummy", options: {target-role: Stopped}}
  constraints:
    - {id: unprobed, locate: web, on: vm, score: -INFINITY, discovery: never}
    - {locate: machine, on: a, score: 10}
steps:
  - then:
      - {runs: machine, on: a}
  - when:
      - standby: a
      - remove-constraint: unprobed
      - resource-options: {resource: web, values: {target-role: Started}}
      - add-constraint: {locate: web, on: b, score: 100}
    then:
      - happens: migrate machine on b
      - in-order: [probe web on vm, start web on b]
