# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: higher-priority-of-two-primaries
about: >
  There is room for one of two resources that a third one prefers. The one with the higher priority runs.
cluster:
  options: {placement-strategy: utilization}
  nodes: {a: {utilization: {cpu: 2}}, b: {utilization: {cpu: 0}}}
  resources:
    - {primitive: power, agent: "stonith:fence_dummy"}
    - {primitive: minor, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}, utilization: {cpu: 2}, options: {priority: 1}}
    - {primitive: major, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}, utilization: {cpu: 2}, options: {priority: 2}}
    - {primitive: probe, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}, options: {priority: 3}}
  constraints:
    - {colocate: probe, with: minor, score: 100}
    - {colocate: probe, with: major, score: 100}
steps:
  - then:
      - {runs: major, on: a}
      - {stopped: minor}
