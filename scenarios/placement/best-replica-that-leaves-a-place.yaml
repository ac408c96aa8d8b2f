# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: best-replica-that-leaves-a-place
about: >
  A backup needs an unpromoted instance, and can run only on the node of the best replica. The second best is promoted.
cluster:
  nodes:
    a: {attributes: {master-db: 1000}}
    b: {attributes: {master-db: 500}}
    c: {attributes: {master-db: 900}}
    d: {attributes: {master-db: 1}}
  resources:
    - {primitive: power, agent: "stonith:fence_dummy"}
    - clone: db-clone
      options: {promotable: true}
      of: {primitive: db, agent: "ocf:pacemaker:Stateful", operations: {monitor: 10s}}
    - {primitive: backup, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}}
  constraints:
    - {colocate: backup, with: db-clone, with-role: Unpromoted, score: INFINITY}
    - {locate: backup, on: b, score: -INFINITY}
    - {locate: backup, on: c, score: -INFINITY}
    - {locate: backup, on: d, score: -INFINITY}
steps:
  - then:
      - {runs: db-clone, on: c, role: Promoted}
      - {runs: backup, on: a}
      - {because: db-clone, says: a would leave backup no place}
  - when:
      - {loses-power: c}
    then:
      - {runs: db-clone, on: b, role: Promoted}
      - {runs: backup, on: a}
