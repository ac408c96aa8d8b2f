# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: infinite-stickiness-makes-no-room
about: >
  A machine with a stickiness of INFINITY does not move to free capacity for its equal.
cluster:
  options: {placement-strategy: utilization}
  defaults: {resource: {resource-stickiness: 100}}
  nodes: {a: {utilization: {cpu: 4}}, b: {utilization: {cpu: 5}}}
  resources:
    - {primitive: power, agent: "stonith:fence_dummy"}
    - {primitive: wiki, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}, utilization: {cpu: 2}, options: {resource-stickiness: INFINITY}}
    - {primitive: build, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}, utilization: {cpu: 5}, options: {target-role: Stopped}}
  constraints:
    - {locate: wiki, on: b, score: 10}
steps:
  - then:
      - {runs: wiki, on: b}
  - when:
      - resource-options: {resource: build, values: {target-role: }}
    then:
      - {never: stop wiki}
      - {stopped: build}
