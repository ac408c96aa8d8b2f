"A resource counts as active on its target while migrate_from is running":
  fires:
    given:
      - RecordedResult: &h {resource: vm, operation: migrate_from}
      - ClassifiedResult: [*h, PENDING]
      - ConfiguredPrimitive: vm
    concludes:
      - RoleAfterResult: [*h, STARTED, false, ALL]
  silent:
    - changed: {RecordedResult: {operation: stop}}
    - changed: {ClassifiedResult: {outcome: FAILURE}}

"A live migration is unfinished while an online target has yet to report migrate_from":
  fires:
    given:
      - RecordedMigration: &m
          result: {resource: vm, node: a, historyId: vm@a, operation: migrate_to}
          source: a
          target: b
          targetResult: UNRECORDED
          targetKnown: true
      - MigratedAway: [*m]
      - Online: b
      - HistorySummary: {resource: vm, node: a, historyId: vm@a, role: STARTED, historyPosition: 3}
    concludes:
      - UnfinishedMigration: [vm, a, b]
  silent:
    - changed: {RecordedMigration: {targetResult: SUCCEEDED}}
    - changed: {RecordedMigration: {targetResult: FAILED}}
    - changed: {RecordedMigration: {targetKnown: false}}
    - changed: {RecordedMigration: {targetHasNewerResult: true}}
    - changed: {Online: a}

"A resource counts as active on the target of its unfinished live migration":
  fires:
    given:
      - UnfinishedMigration: [vm, a, b]
      - HistorySummary: {resource: vm, node: a, historyId: vm@a, role: STARTED, historyPosition: 3}
    concludes:
      - Active: [vm, b, STARTED, 2]
  silent:
    - with: {HistorySummary: {resource: vm, node: b, historyId: vm@b, role: STARTED}}

"A live migration that has broken off may have left the resource active on its target":
  fires:
    given:
      - RecordedMigration: {result: {resource: vm, node: a, historyId: vm@a, operation: migrate_to}, source: a, target: b, targetKnown: true}
      - HistorySummary: {resource: vm, node: a, historyId: vm@a, role: STOPPED, historyPosition: 3}
      - Online: b
    concludes:
      - DanglingMigration: [vm, b]
      - Active: [vm, b, STARTED, 2]
  silent:
    - changed: {RecordedMigration: {targetHasNewerResult: true}}
    - changed: {RecordedMigration: {targetKnown: false}}
    - with: {RunningMigration: [vm, a, b]}
    - with: {UnfinishedMigration: [vm, a, b]}
    - with: {HistorySummary: {resource: vm, node: b, historyId: vm@b, role: STARTED}}
