"A resource in a live migration has a score of INFINITY on the target, unless it must be recovered":
  fires:
    given:
      - RecordedMigration: {result: {resource: vm, node: a, historyId: vm@a, operation: migrate_to}, source: a, target: b}
      - HistorySummary: {resource: vm, node: a, historyId: vm@a, role: STARTED, historyPosition: 3}
      - RunningMigration: [vm, a, b]
      - Online: b
    concludes:
      - ScoreOnNode: [vm, b, INFINITY, a live migration in progress]
  silent:
    - changed: {RunningMigration: {target: c}}
    - with: {Unclean: {node: a}}
    - with: {Failed: [vm, a, true]}
