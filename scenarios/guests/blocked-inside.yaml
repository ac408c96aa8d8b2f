# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: blocked-inside
about: >
  A resource on a guest node is blocked after a failure, so the one before it in its group may not stop. The virtual
  machine stays underneath them until the cleanup.
cluster:
  nodes: [a, b]
  resources:
    - {primitive: fencer, agent: "stonith:fence_dummy"}
    - {primitive: machine, agent: "ocf:heartbeat:VirtualDomain", options: {remote-node: vm}}
    - group: site
      members:
        - {primitive: disk, agent: "ocf:pacemaker:Dummy"}
        - {primitive: web, agent: "ocf:pacemaker:Dummy", operations: {monitor: {interval: 10s, on-fail: block}}}
  constraints:
    - {locate: machine, on: a, score: 50}
    - {locate: site, on: vm, score: 50}
steps:
  - then:
      - {runs: web, on: vm}
  - when:
      - fails: {resource: web, operation: monitor, on: vm}
    then:
      - {resource: web, is: blocked}
  - when:
      - standby: a
    then:
      - never: [stop machine, stop disk, start machine]
  - when:
      - repaired: web
      - cleaned-up: web
    then:
      - {runs: machine, on: b}
      - {runs: web, on: vm}
