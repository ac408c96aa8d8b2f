# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: room-for-a-dependent-is-kept
about: >
  A database must run with its disk. A third resource also prefers their node, but goes to the other one so that all run.
cluster:
  options: {placement-strategy: utilization}
  defaults: {resource: {resource-stickiness: 100}}
  nodes: {a: {utilization: {cpu: 4}}, b: {utilization: {cpu: 4}}}
  resources:
    - {primitive: power, agent: "stonith:fence_dummy"}
    - {primitive: disk, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}, utilization: {cpu: 2}}
    - {primitive: database, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}, utilization: {cpu: 2}}
    - {primitive: wiki, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}, utilization: {cpu: 2}}
  constraints:
    - {colocate: database, with: disk, score: INFINITY}
    - {locate: disk, on: a, score: 70}
    - {locate: wiki, on: a, score: 30}
steps:
  - then:
      - {runs: [disk, database], on: a}
      - {runs: wiki, on: b}
