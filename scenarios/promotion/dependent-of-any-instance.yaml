# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: dependent-of-any-instance
about: >
  A resource that any instance can serve does not have a lagging replica promoted.
cluster:
  options: {fencing-enabled: false}
  nodes:
    a: {reports: {master-db: 1001}}
    b: {reports: {master-db: 1}}
  resources:
    - {clone: dbs, options: {promotable: true}, of: {primitive: db, agent: "ocf:pacemaker:Stateful"}}
    - {primitive: pool, agent: "systemd:pool"}
  constraints:
    - {colocate: pool, with: dbs, score: INFINITY}
    - {locate: pool, on: a, score: -INFINITY}
steps:
  - then:
      - {runs: dbs, on: a, role: Promoted}
      - {runs: pool, on: b}
