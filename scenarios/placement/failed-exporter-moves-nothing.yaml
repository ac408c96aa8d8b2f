# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: failed-exporter-moves-nothing
about: >
  An exporter prefers the node of the promoted instance. When it is banned there, the database is not switched over.
cluster:
  nodes:
    a: {attributes: {master-store: 101}}
    b: {attributes: {master-store: 100}}
  defaults: {resource: {resource-stickiness: 100}}
  resources:
    - {primitive: power, agent: "stonith:fence_dummy"}
    - clone: store-clone
      options: {promotable: true}
      of: {primitive: store, agent: "ocf:pacemaker:Stateful", operations: [{operation: monitor, interval: 10s, role: Unpromoted}, {operation: monitor, interval: 9s, role: Promoted}]}
    - {primitive: exporter, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}}
  constraints:
    - {colocate: exporter, with: store-clone, with-role: Promoted, score: 2000}
steps:
  - then:
      - {runs: exporter, on: a}
  - when:
      - {add-constraint: {locate: exporter, on: a, score: -INFINITY}}
    then:
      - {never: demote store}
      - {runs: exporter, on: b}
