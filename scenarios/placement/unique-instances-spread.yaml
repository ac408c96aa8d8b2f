# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: unique-instances-spread
about: >
  The instances of a unique clone start on different nodes, although one node has more resources.
cluster:
  nodes: [a, b]
  resources:
    - {primitive: power, agent: "stonith:fence_dummy"}
    - {primitive: one, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}}
    - {primitive: two, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}}
    - {primitive: three, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}}
    - {clone: addresses, options: {globally-unique: true, clone-max: 2, clone-node-max: 2}, of: {primitive: address, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}}}
  constraints:
    - {locate: one, on: a, score: 10}
    - {locate: two, on: a, score: 10}
    - {locate: three, on: a, score: 10}
steps:
  - then:
      - {runs: addresses, on: [a, b]}
