# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: mutual-colocation
about: >
  If the promoted role and an address must each be with the other, both run where an instance may be promoted.
cluster:
  options: {fencing-enabled: false}
  nodes:
    a: {}
    b: {reports: {master-db: 10}}
  resources:
    - {primitive: address, agent: "ocf:pacemaker:Dummy"}
    - {clone: dbs, options: {promotable: true}, of: {primitive: db, agent: "ocf:pacemaker:Stateful"}}
  constraints:
    - {colocate: address, with: dbs, with-role: Promoted, score: INFINITY}
    - {colocate: dbs, role: Promoted, with: address, score: INFINITY}
steps:
  - then:
      - {runs: dbs, on: b, role: Promoted}
      - {runs: address, on: b}
