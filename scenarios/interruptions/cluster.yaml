# yaml-language-server: $schema=../../docs/schema/cluster.schema.json
cluster: database
nodes:
  a: {reports: {master-db: 30}}
  b: {reports: {master-db: 20}}
  c: {reports: {master-db: 10}}
resources:
  - {primitive: fencer, agent: "stonith:fence_dummy"}
  - clone: dbs
    options: {promotable: true, notify: true}
    of:
      primitive: db
      agent: ocf:pacemaker:Stateful
      operations:
        - {operation: monitor, interval: 10s, role: Promoted}
        - {operation: monitor, interval: 11s, role: Unpromoted}
        - {operation: promote, timeout: 10min}
  - {primitive: address, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}}
  - {primitive: mail, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}}
constraints:
  - {colocate: address, with: dbs, with-role: Promoted, score: INFINITY}
  - {order: [promote dbs, start address]}
  - {locate: mail, on: c, score: 100}
