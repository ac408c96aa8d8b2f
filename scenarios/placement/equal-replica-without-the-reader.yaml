# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: equal-replica-without-the-reader
about: >
  Of two equally good replicas, the one without the address for readers is promoted, so that this address stays.
cluster:
  defaults: {resource: {resource-stickiness: 100}}
  nodes:
    a: {attributes: {master-db: 1000}}
    b: {attributes: {master-db: 1000}}
    c: {attributes: {master-db: 1001}}
  resources:
    - {primitive: power, agent: "stonith:fence_dummy"}
    - clone: db-clone
      options: {promotable: true}
      of: {primitive: db, agent: "ocf:pacemaker:Stateful", operations: {monitor: 10s}}
    - {primitive: reader, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}}
  constraints:
    - {colocate: reader, with: db-clone, with-role: Unpromoted, score: INFINITY}
    - {locate: reader, on: a, score: 10}
steps:
  - then:
      - {runs: db-clone, on: c, role: Promoted}
      - {runs: reader, on: a}
  - when:
      - {standby: c}
    then:
      - {runs: db-clone, on: b, role: Promoted}
      - {never: stop reader}
