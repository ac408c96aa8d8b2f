"A live migration is running while its migrate_to has no result":
  fires:
    given:
      - RecordedResult: &h {resource: vm, node: a, historyId: vm@a, operation: migrate_to}
      - RecordedMigration: {result: *h, source: a, target: b}
      - ClassifiedResult: [*h, PENDING]
      - HistoryWithFailureOrMigration: {resource: vm, node: a, historyId: vm@a}
    concludes:
      - RunningMigration: [vm, a, b]
  silent:
    - changed: {ClassifiedResult: {outcome: SUCCESS}}
    - changed: {RecordedResult: {operation: migrate_from}}
    - changed: {RecordedMigration: {sourceHasNewerResult: true}}

"A migrate_to that succeeded, or whose failure is ignored, has sent the resource away":
  fires:
    given:
      - RecordedResult: &h {resource: vm, node: a, historyId: vm@a, operation: migrate_to}
      - RecordedMigration: &m {result: *h, source: a, target: b}
      - ClassifiedResult: [*h, SUCCESS]
    concludes:
      - MigratedAway: [*m]
  silent:
    - changed: {ClassifiedResult: {outcome: FAILURE}}
    - changed: {RecordedResult: {rc: 7}}
    - changed: {RecordedMigration: {sourceHasNewerResult: true}}

"A resource has left its source once migrate_from has succeeded, or its failure is ignored":
  fires:
    given:
      - RecordedResult: &h {resource: vm, node: a, historyId: vm@a, operation: migrate_to}
      - RecordedMigration: &m {result: *h, source: a, target: b, targetResult: SUCCEEDED}
      - MigratedAway: [*m]
    concludes:
      - CompletedMigration: [*m]
      - RoleAfterResult: [*h, STOPPED, false, ALL]
  silent:
    - changed: {RecordedMigration: {targetResult: UNDER_WAY}}
    - changed: {RecordedMigration: {targetResult: FAILED}}

"A resource counts as active on its source until its live migration is complete":
  fires:
    given:
      - RecordedResult: &h {resource: vm, node: a, historyId: vm@a, operation: migrate_to}
      - ClassifiedResult: [*h, PENDING]
      - ConfiguredPrimitive: vm
    concludes:
      - RoleAfterResult: [*h, STARTED, true, ALL]
  silent:
    - changed: {RecordedResult: {operation: stop}}
    - changed: {ClassifiedResult: {outcome: FAILURE}}
    - with: {CompletedMigration: [{result: *h, source: a, target: b}]}

"A source that no longer has the resource still stops it, to remove what the live migration has left":
  fires:
    given:
      - RecordedMigration: {result: {resource: vm, node: a, historyId: vm@a, operation: migrate_to}, source: a, target: b}
      - HistorySummary: {resource: vm, node: a, historyId: vm@a, role: STOPPED, historyPosition: 3}
    concludes:
      - UnconditionalStop: [vm, a, true]
  silent:
    - changed: {RecordedMigration: {sourceHasNewerResult: true}}
    - changed: {HistorySummary: {role: STARTED}}
    - with: {UnfinishedMigration: [vm, a, b]}

"A probe that misses the resource on the source does not end an unfinished live migration":
  fires:
    given:
      - UnfinishedMigration: [vm, a, b]
      - HistorySummary: {resource: vm, node: a, historyId: vm@a, role: STOPPED, historyPosition: 3}
    concludes:
      - Active: [vm, a, STARTED, 3]
  silent:
    - changed: {HistorySummary: {role: STARTED}}
    - changed: {HistorySummary: {node: b}}

"A resource that was sent away and can no longer arrive must be recovered":
  fires:
    given:
      - RecordedMigration: &m {result: {resource: vm, node: a, historyId: vm@a, operation: migrate_to}, source: a, target: b}
      - MigratedAway: [*m]
      - HistorySummary: {resource: vm, node: a, historyId: vm@a, role: STARTED, historyPosition: 3}
    concludes:
      - DanglingMigration: [vm, a]
  silent:
    - with: {Online: b}
    - with: {CompletedMigration: [*m]}
    - changed: {HistorySummary: {role: STOPPED}}

"A resource that can no longer arrive has failed on its source, unless it is a connection":
  fires:
    given:
      - DanglingMigration: [vm, a]
      - HistorySummary: {resource: vm, node: a, historyId: vm@a, role: STARTED}
    concludes:
      - Failed: [vm, a, true]
  silent:
    - changed: {HistorySummary: {role: STOPPED}}
    - with: {RemoteConnection: {resource: vm, node: far}}
