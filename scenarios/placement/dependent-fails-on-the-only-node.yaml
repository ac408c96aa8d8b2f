# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: dependent-fails-on-the-only-node
about: >
  A dependent is banned from the only node on which its primary can work. The primary stays, and runs without it.
cluster:
  defaults: {resource: {resource-stickiness: 100}}
  nodes: [a, b]
  resources:
    - {primitive: power, agent: "stonith:fence_dummy"}
    - {primitive: licence, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}}
    - {primitive: solver, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}}
    - {primitive: portal, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}}
  constraints:
    - {colocate: solver, with: licence, score: INFINITY}
    - {colocate: portal, with: solver, score: INFINITY}
    - {locate: licence, on: b, score: -INFINITY}
steps:
  - then:
      - {runs: [solver, portal], on: a}
  - when:
      - {add-constraint: {locate: portal, on: a, score: -INFINITY}}
    then:
      - {never: stop solver}
      - {stopped: portal}
