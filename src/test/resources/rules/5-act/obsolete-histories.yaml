"A node can delete histories if it is online, and is neither joining, leaving nor in doubt":
  fires:
    given: [{Online: n1}]
    concludes: [{AcceptsHistoryDeletion: n1}]
  silent:
    - with: {NodePending: n1}
    - with: {ShutdownRequested: n1}
    - with: {Unclean: n1}
    - with: {Fence: n1}

"A service that was started by a former agent of its resource must stop":
  fires:
    given: [{AgentReplaced: [web, n1]}, {Active: [web, n1, STARTED]}]
    concludes: [{StopForAgentChange: [web, n1]}]
  silent:
    - changed: {Active: {node: n2}}

"The history of a former agent is deleted, at the latest before the new agent starts on that node":
  fires:
    given: [{AgentReplaced: [web, n1]}, {Placed: [web, n1, STARTED]}]
    concludes: [{DeleteHistoryOnNode: [web, n1]}]
  silent:
    - changed: {Placed: {node: n2}}

"The failures of a former agent do not count against the new one":
  fires:
    given:
      - AgentReplaced: [web, n1]
      - AcceptsHistoryDeletion: n1
      - Resource: web
      - RecordedFailCount: {resource: web, node: n1, count: 1}
    concludes: [{ClearFailCount: [web, n1, it failed with another agent]}]
  silent:
    - changed: {RecordedFailCount: {node: n2}}
    - changed: {RecordedFailCount: {count: 0}}

"The history of a removed resource is deleted where the resource has stopped":
  fires:
    given:
      - HistorySummary: {resource: old, node: n1, role: STOPPED, removed: true}
      - Resource: {id: old, removed: true}
      - AcceptsHistoryDeletion: n1
    concludes: [{DeleteHistoryOnNode: [old, n1]}]
  silent:
    - changed: {HistorySummary: {removed: false}}
    - changed: {Resource: {parent: old-clone}}
    - changed: {AcceptsHistoryDeletion: n2}

"The failures of a removed resource are forgotten":
  fires:
    given:
      - Resource: {id: old, removed: true}
      - RecordedFailCount: {resource: old, node: n1, count: 1}
    concludes: [{ClearFailCount: [old, n1, it is no longer configured]}]
  silent:
    - changed: {Resource: {removed: false}}
    - changed: {Resource: {parent: old-clone}}
    - with: {Unclean: n1}
