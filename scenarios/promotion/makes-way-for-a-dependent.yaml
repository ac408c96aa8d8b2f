# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: makes-way-for-a-dependent
about: >
  The promoted role leaves a dependent its only node. Among the other nodes, the promotion score decides.
cluster:
  options: {fencing-enabled: false}
  nodes:
    a: {reports: {master-db: 5}}
    b: {reports: {master-db: 1000}}
    c: {reports: {master-db: 2000}}
  resources:
    - {clone: dbs, options: {promotable: true}, of: {primitive: db, agent: "ocf:pacemaker:Stateful"}}
    - {primitive: backup, agent: "systemd:backup"}
  constraints:
    - {locate: backup, on: a, score: -INFINITY}
    - {locate: backup, on: b, score: -INFINITY}
    - {colocate: backup, with: dbs, with-role: Promoted, score: -INFINITY}
steps:
  - then:
      - {runs: dbs, on: b, role: Promoted}
      - {runs: backup, on: c}
