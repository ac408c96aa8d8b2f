# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: probed-while-it-may-not-stop
about: >
  The machine of a guest node is disabled, but a blocked resource inside keeps it running. A new service is therefore probed
  on the guest node before it starts on a member.
cluster:
  nodes: [a, b]
  resources:
    - {primitive: fencer, agent: "stonith:fence_dummy"}
    - {primitive: machine, agent: "ocf:heartbeat:VirtualDomain", options: {remote-node: vm}}
    - {primitive: db, agent: "ocf:pacemaker:Dummy", operations: {monitor: {interval: 10s, on-fail: block}}}
  constraints:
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
      - add-resource: {primitive: web, agent: "ocf:pacemaker:Dummy"}
    then:
      - never: stop machine
      - in-order: [probe web on vm, start web]
