# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: host-that-may-not-stop
about: >
  The virtual machine of a guest node has failed and is blocked. The guest cannot be fenced, so its resource starts
  nowhere else.
cluster:
  options: {fencing-enabled: false}
  nodes: [a, b]
  resources:
    - {primitive: machine, agent: "ocf:heartbeat:VirtualDomain", options: {remote-node: vm}, operations: {monitor: {interval: 10s, on-fail: block}}}
    - {primitive: web, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}}
  constraints:
    - {locate: machine, on: a, score: 50}
    - {locate: web, on: vm, score: 50}
steps:
  - then:
      - {runs: web, on: vm}
  - when:
      - fails: {resource: machine, operation: monitor, on: a}
    then:
      - {resource: machine, is: blocked}
      - never: start web
