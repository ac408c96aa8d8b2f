# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: dependent-of-a-replica
about: >
  A resource that runs with an unpromoted instance does not pull the promoted role to its node.
cluster:
  options: {fencing-enabled: false}
  defaults: {resource: {resource-stickiness: 100}}
  nodes:
    a: {reports: {master-db: 20}}
    b: {reports: {master-db: 10}}
  resources:
    - {clone: dbs, options: {promotable: true}, of: {primitive: db, agent: "ocf:pacemaker:Stateful"}}
    - {primitive: reader, agent: "systemd:reader"}
  constraints:
    - {colocate: reader, with: dbs, with-role: Unpromoted, score: INFINITY}
steps:
  - then:
      - {runs: dbs, on: a, role: Promoted}
      - {runs: reader, on: b}
      - never: demote db
