nodes: [ash, elm]
witnesses: [arbiter]
resources:
  - clone: dbs
    options: {promotable: true, notify: true}
    of: {primitive: db, agent: "ocf:pacemaker:Stateful"}
  - {primitive: vm, agent: "ocf:pacemaker:Dummy", options: {allow-migrate: true}}
  - {primitive: fabric, agent: "stonith:fence_scsi", options: {provides: unfencing}}
constraints:
  - {locate: dbs, on: ash, score: 100, role: Promoted}
  - {locate: dbs, on: elm, score: 50, role: Promoted}
  - {locate: vm, on: ash, score: 100}
