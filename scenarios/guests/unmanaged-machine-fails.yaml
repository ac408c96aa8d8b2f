# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: unmanaged-machine-fails
about: An unmanaged machine is not stopped after a failure, so its guest node is not fenced, and its service starts nowhere else.
cluster:
  nodes: [a, b]
  resources:
    - {primitive: fencer, agent: "stonith:fence_dummy"}
    - {primitive: machine, agent: "ocf:heartbeat:VirtualDomain", options: {remote-node: vm}, operations: {monitor: 10s}}
    - {primitive: web, agent: "ocf:pacemaker:Dummy"}
  constraints:
    - {locate: web, on: vm, score: 50}
steps:
  - then:
      - {runs: web, on: vm}
  - when:
      - resource-options: {resource: machine, values: {is-managed: false}}
    then:
      - {runs: web, on: vm}
  - when:
      - fails: {resource: machine, operation: monitor}
    then:
      - never: [stop machine, start web]
