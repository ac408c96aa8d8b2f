# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: group-that-is-not-critical-makes-room
about: >
  Only the last member of a group uses capacity, and it is not critical. The whole group moves, because that is for another resource.
cluster:
  options: {placement-strategy: utilization}
  defaults: {resource: {resource-stickiness: 100}}
  nodes: {a: {utilization: {cpu: 2}}, b: {utilization: {cpu: 2}}}
  resources:
    - {primitive: power, agent: "stonith:fence_dummy"}
    - group: reports
      members:
        - {primitive: address, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}}
        - {primitive: renderer, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}, utilization: {cpu: 1}, options: {critical: false}}
    - {primitive: db, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}, utilization: {cpu: 2}}
  constraints:
    - {locate: reports, on: b, score: 10}
steps:
  - then:
      - {runs: [address, renderer], on: b}
      - {runs: db, on: a}
  - when:
      - add-constraint: {locate: db, on: a, score: -INFINITY}
    then:
      - {runs: db, on: b}
      - {runs: [address, renderer], on: a}
