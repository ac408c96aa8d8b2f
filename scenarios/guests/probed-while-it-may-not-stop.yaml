# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: probed-while-it-may-not-stop
about: >
  The machine of a guest node is disabled, but a blocked resource inside keeps it running. A service whose state there is
  unknown is therefore probed on the guest node before it starts on a member.
cluster:
  nodes: [a, b]
  resources:
    - {primitive: fencer, agent: "stonith:fence_dummy"}
    - {primitive: machine, agent: "ocf:heartbeat:VirtualDomain", options: {remote-node: vm}}
    - {primitive: db, agent: "ocf:pacemaker:Dummy", operations: {monitor: {interval: 10s, on-fail: block}}}
    - {primitive: web, agent: "ocf:pacemaker:Dummy", options: {target-role: Stopped}}
  constraints:
    - {id: unprobed, locate: web, on: vm, score: -INFINITY, discovery: never}
    - {locate: db, on: vm, score: 50}
steps:
  - then:
      - {runs: db, on: vm}
  - when:
      - fails: {resource: db, operation: monitor, on: vm}
    then:
      - {resource: db, is: blocked}
  - when:
      - resource-options: {resource: machine, values: {target-role: Stopped}}
      - remove-constraint: unprobed
      - resource-options: {resource: web, values: {target-role: Started}}
    then:
      - never: stop machine
      - in-order: [probe web on vm, start web]
