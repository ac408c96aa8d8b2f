"A failure inside of another resource leads to a restart of both":
  fires:
    given:
      - ClassifiedResult: [&h {resource: web, operation: monitor, intervalMs: 10000, rc: 7}, FAILURE]
      - RunsInside: [web, machine]
      - Operation: {resource: web, name: monitor, intervalMs: 10000}
    concludes:
      - NeedsWiderRecovery: [*h]
      - FailureResponse: [*h, RESTART_CONTAINER]
  silent:
    - with: {ToleratedFailure: [*h]}
    - changed: {ClassifiedResult: {outcome: SUCCESS}}
    - changed: {RunsInside: [other, machine]}
    - changed: {Operation: {options: {on-fail: stop}}}

"A failed stop inside another resource is recorded and has no consequences of its own":
  fires:
    given:
      - RecordedResult: &h {historyId: web@n1, resource: web, node: n1, operation: stop, rc: 1}
      - FailureResponse: [*h, RESTART_CONTAINER]
      - HistoryWithFailureOrMigration: {resource: web, node: n1, historyId: web@n1}
    concludes:
      - FailureIgnored: [web, n1]
  silent:
    - changed: {FailureResponse: {onFail: FENCE}}
    - changed: {RecordedResult: {operation: start}}
    - changed: {HistoryWithFailureOrMigration: {historyId: web@n2}}

"A lost connection to a remote node leads to a reset of the node":
  fires:
    given:
      - RecordedResult: &h {resource: far, node: n1, operation: monitor, intervalMs: 10000, rc: 1}
      - ClassifiedResult: [*h, FAILURE]
      - RemoteConnection: [far, far]
      - Node: {id: far, kind: REMOTE}
      - Operation: {resource: far, name: monitor, intervalMs: 10000}
    concludes:
      - NeedsWiderRecovery: [*h]
      - FailureResponse: [*h, RESET_REMOTE]
  silent:
    - with: {ToleratedFailure: [*h]}
    - changed: {Node: {kind: GUEST}}
    - changed: {Operation: {options: {on-fail: stop}}}
    - with: {AcceptedAsFound: [far, far]}

"A connection that failed to start or migrate on one member may still work on another":
  fires:
    given:
      - RemoteConnection: [far, far]
      - Node: {id: far, kind: REMOTE}
      - FailureResponse: [{resource: far, node: n1, operation: migrate_from, rc: 1}, RESTART]
      - HistorySummary: {resource: far, node: n1, failureResponse: RESTART}
    concludes: [{FailedConnectionAttempt: [far, n1]}]
  silent:
    - changed: {Node: {kind: GUEST}}
    - changed: {FailureResponse: [{resource: far, node: n1, operation: monitor, rc: 1}, RESTART]}
    - changed: {HistorySummary: {failureResponse: RESET_REMOTE}}

"An unmanaged connection to a remote node stays stopped after it was lost":
  fires:
    given:
      - RecordedResult: &h {resource: far, node: n1, operation: monitor, intervalMs: 10000, rc: 1}
      - ClassifiedResult: [*h, FAILURE]
      - RemoteConnection: [far, far]
      - Node: {id: far, kind: REMOTE}
      - AcceptedAsFound: [far, far]
    concludes:
      - NeedsWiderRecovery: [*h]
      - FailureResponse: [*h, STOP]
  silent:
    - with: {ToleratedFailure: [*h]}
    - changed: {Node: {kind: GUEST}}
    - without: AcceptedAsFound

"After the loss of its connection, failures on a remote node are disregarded until it has been fenced":
  fires:
    given:
      - ClusterOption: [fencing-enabled, true]
      - HistorySummary: [far, n1, far, STARTED, RESET_REMOTE, 3]
      - RemoteConnection: [far, far]
      - Node: {id: far, kind: REMOTE}
    concludes:
      - FailuresMaskedByNodeFailure: [far, 3]
  silent:
    - changed: {ClusterOption: [fencing-enabled, false]}
    - changed: {HistorySummary: [far, n1, far, STARTED, RESTART, 3]}
    - changed: {Node: {kind: GUEST}}
    - with: {Suspected: n1}
    - with: {RemoteNodeReported: [far, true]}

"A resource that is recovered together with another one counts as failed even if it is not active":
  fires:
    given: [{HistorySummary: [far, n1, far, STOPPED, RESET_REMOTE]}]
    concludes: [{Failed: [far, n1, true]}]
  silent:
    - changed: {HistorySummary: [far, n1, far, STOPPED, RESTART]}
    - with: {FailuresMaskedByNodeFailure: [n1, -1]}

"With fencing, the reconnect interval does not send a connection back to a member to which it failed to migrate":
  fires:
    given:
      - ClusterOption: [fencing-enabled, true]
      - RemoteConnection: {resource: far, node: far, reconnectMs: 60000}
      - RecordedResult: {resource: far, node: n1, operation: migrate_from, rc: 1}
    concludes: [{BlockingFailure: [far, n1]}]
  silent:
    - changed: {RemoteConnection: {reconnectMs: 0}}
    - changed: {RecordedResult: {operation: monitor}}
    - with: {RemoteNodeReported: {node: far, fenced: true}}
