"A live migration whose source is to be fenced may already have reached its target":
  fires:
    given:
      - RunningMigration: [vm, a, b]
      - Fence: {node: a}
      - Online: b
      - HistorySummary: {resource: vm, node: a, historyId: vm@a, role: STARTED, historyPosition: 3}
    concludes:
      - UnfinishedMigration: [vm, a, b]
      - Active: [vm, b, STARTED, 2]
  silent:
    - changed: {Fence: {node: c}}
    - with: {RemoteConnection: {resource: vm, node: far}}
    - with: {HistorySummary: {resource: vm, node: b, historyId: vm@b, role: STARTED}}
