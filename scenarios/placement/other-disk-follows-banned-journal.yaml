# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: other-disk-follows-banned-journal
about: >
  A volume needs two promoted disks. When the role of one is banned, the other follows, also under a new leader.
cluster:
  defaults: {resource: {resource-stickiness: 100}}
  nodes:
    a: {attributes: {master-tables: 20, master-journal: 20}}
    b: {attributes: {master-tables: 10, master-journal: 10}}
  resources:
    - {primitive: power, agent: "stonith:fence_dummy"}
    - clone: tables-clone
      options: {promotable: true}
      of: {primitive: tables, agent: "ocf:pacemaker:Stateful", operations: [{operation: monitor, interval: 10s, role: Unpromoted}, {operation: monitor, interval: 9s, role: Promoted}]}
    - clone: journal-clone
      options: {promotable: true}
      of: {primitive: journal, agent: "ocf:pacemaker:Stateful", operations: [{operation: monitor, interval: 10s, role: Unpromoted}, {operation: monitor, interval: 9s, role: Promoted}]}
    - {primitive: volume, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}}
  constraints:
    - {colocate: volume, with: tables-clone, with-role: Promoted, score: INFINITY}
    - {colocate: volume, with: journal-clone, with-role: Promoted, score: INFINITY}
    - {order: [promote tables-clone, start volume]}
    - {order: [promote journal-clone, start volume]}
steps:
  - then:
      - {runs: volume, on: a}
  - when:
      - {add-constraint: {locate: journal-clone, on: a, role: Promoted, score: -INFINITY}}
      - {during: {action: stop volume on a, event: {leader: changes}}}
    then:
      - {runs: volume, on: b}
