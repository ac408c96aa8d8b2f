# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: colocation-outweighs-a-negative-score
about: >
  A volume follows its disk to a node for which it has a negative score. A resource without a primary does not go there.
cluster:
  nodes:
    a: {attributes: {master-tables: 20, master-journal: 20}}
    b: {attributes: {master-tables: 10, master-journal: 10}}
  resources:
    - {primitive: power, agent: "stonith:fence_dummy"}
    - clone: tables-clone
      options: {promotable: true}
      of: {primitive: tables, agent: "ocf:pacemaker:Stateful", operations: [{operation: monitor, interval: 10s, role: Unpromoted}, {operation: monitor, interval: 9s, role: Promoted}]}
    - {primitive: volume, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}}
    - {primitive: report, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}}
  constraints:
    - {colocate: volume, with: tables-clone, with-role: Promoted, score: INFINITY}
    - {order: [promote tables-clone, start volume]}
    - {locate: volume, on: b, score: -30}
    - {locate: report, on: b, score: -30}
steps:
  - then:
      - {runs: [volume, report], on: a}
  - when:
      - {loses-power: a}
    then:
      - {runs: volume, on: b}
      - {stopped: report}
