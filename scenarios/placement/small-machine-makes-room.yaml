# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: small-machine-makes-room
about: >
  A small machine moves so that a large one of equal priority fits. The other small one stays.
cluster:
  options: {placement-strategy: utilization}
  defaults: {resource: {resource-stickiness: 100}}
  nodes: {a: {utilization: {cpu: 4}}, b: {utilization: {cpu: 5}}}
  resources:
    - {primitive: power, agent: "stonith:fence_dummy"}
    - {primitive: dns, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}, utilization: {cpu: 2}}
    - {primitive: wiki, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}, utilization: {cpu: 2}}
    - {primitive: build, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}, utilization: {cpu: 5}, options: {target-role: Stopped}}
  constraints:
    - {locate: dns, on: a, score: 10}
    - {locate: wiki, on: b, score: 10}
steps:
  - then:
      - {runs: dns, on: a}
      - {runs: wiki, on: b}
  - when:
      - resource-options: {resource: build, values: {target-role: }}
    then:
      - {runs: [dns, wiki], on: a}
      - {runs: build, on: b}
      - {never: stop dns}
      - {because: wiki, says: build needs the room on b}
