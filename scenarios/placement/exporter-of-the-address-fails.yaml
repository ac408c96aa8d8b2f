# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: exporter-of-the-address-fails
about: >
  An exporter prefers the address that follows the promoted instance. It fails and moves, and the database is not switched over.
cluster:
  defaults: {resource: {resource-stickiness: 100}}
  nodes:
    a: {attributes: {master-db: 1001}}
    b: {attributes: {master-db: 1000}}
  resources:
    - {primitive: power, agent: "stonith:fence_dummy"}
    - clone: db-clone
      options: {promotable: true}
      of: {primitive: db, agent: "ocf:pacemaker:Stateful", operations: {monitor: 10s}}
    - {primitive: address, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}}
    - {primitive: exporter, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}, options: {migration-threshold: 1}}
  constraints:
    - {colocate: address, with: db-clone, with-role: Promoted, score: INFINITY}
    - {colocate: exporter, with: address, score: 500}
    - {order: [promote db-clone, start address]}
steps:
  - then:
      - {runs: [address, exporter], on: a}
  - when:
      - {fails: {resource: exporter, operation: monitor, on: a, code: 7, times: 1}}
    then:
      - {never: demote db}
      - {runs: address, on: a}
      - {runs: exporter, on: b}
