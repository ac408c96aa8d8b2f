# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: moved-despite-stickiness
about: >
  A preference of INFINITY moves the promoted role, however high the finite stickiness of its dependents is.
cluster:
  options: {fencing-enabled: false}
  nodes:
    a: {reports: {master-db: 20}}
    b: {reports: {master-db: 10}}
  resources:
    - {clone: dbs, options: {promotable: true}, of: {primitive: db, agent: "ocf:pacemaker:Stateful"}}
    - {primitive: address, agent: "ocf:pacemaker:Dummy", options: {resource-stickiness: 900000}}
  constraints:
    - {colocate: address, with: dbs, with-role: Promoted, score: INFINITY}
steps:
  - then:
      - {runs: address, on: a}
  - when:
      - add-constraint: {locate: dbs, on: b, role: Promoted, score: INFINITY}
    then:
      - {runs: dbs, on: b, role: Promoted}
