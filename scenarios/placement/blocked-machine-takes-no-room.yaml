# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: blocked-machine-takes-no-room
about: >
  A machine with a high priority cannot start, because an order makes it wait for a disabled resource. It displaces nothing.
cluster:
  options: {placement-strategy: utilization}
  defaults: {resource: {resource-stickiness: 100}}
  nodes: {a: {utilization: {cpu: 4}}, b: {utilization: {cpu: 0}}}
  resources:
    - {primitive: power, agent: "stonith:fence_dummy"}
    - {primitive: storage, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}, options: {target-role: Stopped}}
    - {primitive: billing, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}, utilization: {cpu: 4}, options: {priority: 10}}
    - {primitive: wiki, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}, utilization: {cpu: 4}}
  constraints:
    - {order: [start storage, start billing]}
steps:
  - then:
      - {runs: wiki, on: a}
      - {stopped: billing}
  - when:
      - resource-options: {resource: storage, values: {target-role: }}
    then:
      - {runs: billing, on: a}
      - {stopped: wiki}
