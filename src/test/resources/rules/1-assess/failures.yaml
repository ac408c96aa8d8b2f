"A resource whose role on a node is above stopped is active there":
  fires:
    given:
      - HistorySummary: {resource: web, node: n1, role: STARTED, historyPosition: 3}
    concludes:
      - Active: [web, n1, STARTED, 3]
  silent:
    - changed: {HistorySummary: {role: STOPPED}}
    - changed: {HistorySummary: {role: UNKNOWN}}

"An active resource with failures that call for more than a demotion must be stopped to recover":
  fires:
    given:
      - HistorySummary: {resource: web, node: n1, role: STARTED, failureResponse: RESTART}
    concludes:
      - Failed: [web, n1, true]
  silent:
    - changed: {HistorySummary: {role: STOPPED}}
    - changed: {HistorySummary: {failureResponse: IGNORE}}
    - changed: {HistorySummary: {failureResponse: DEMOTE}}
    - changed: {HistorySummary: {failureResponse: BLOCK}}
    - with: {FailuresMaskedByNodeFailure: [n1, -1]}

"A resource that is to be demoted or blocked after a failure counts as failed":
  fires:
    given:
      - HistorySummary: {resource: web, node: n1, role: STARTED, failureResponse: BLOCK}
    concludes:
      - Failed: [web, n1, false]
  silent:
    - changed: {HistorySummary: {failureResponse: RESTART}}
    - changed: {HistorySummary: {role: STOPPED}}
    - with: {FailuresMaskedByNodeFailure: [n1, -1]}

"A failure with on-fail block leaves the resource blocked":
  fires:
    given:
      - HistorySummary: {resource: web, node: n1, failureResponse: BLOCK}
    concludes:
      - Blocked: [web, a failure with on-fail block]
  silent:
    - changed: {HistorySummary: {failureResponse: STOP}}
    - with: {FailuresMaskedByNodeFailure: [n1, -1]}

"A failure with on-fail standby puts the node into standby":
  fires:
    given:
      - HistorySummary: {resource: web, node: n1, failureResponse: STANDBY}
    concludes:
      - Standby: [n1, true]
  silent:
    - changed: {HistorySummary: {failureResponse: STOP}}
    - with: {FailuresMaskedByNodeFailure: [n1, -1]}

"A failure with on-fail ignore is recorded and has no consequences":
  fires:
    given:
      - FailureResponse: [&h {historyId: web@n1, resource: web, node: n1, operation: monitor, rc: 1}, IGNORE]
      - ClassifiedResult: [*h, FAILURE]
      - HistoryWithFailureOrMigration: {resource: web, node: n1, historyId: web@n1}
    concludes:
      - FailureIgnored: [web, n1]
  silent:
    - changed: {FailureResponse: {onFail: RESTART}}
    - changed: {ClassifiedResult: {outcome: NOT_INSTALLED}}
    - changed: {HistoryWithFailureOrMigration: {historyId: web@n2}}

"All failures on a suspect node are disregarded":
  fires:
    given: [{Suspected: n1}]
    concludes: [{FailuresMaskedByNodeFailure: [n1, -1]}]
  silent:
    - without: Suspected

"On an offline node, failures are disregarded from the first managed resource that may still be active":
  fires:
    given:
      - ClusterOption: [fencing-enabled, true]
      - HistorySummary: {resource: web, node: n1, historyId: web@n1, role: STARTED, historyPosition: 3}
      - Node: n1
    concludes: [{FailuresMaskedByNodeFailure: [n1, 2]}]
  silent:
    - changed: {ClusterOption: [fencing-enabled, false]}
    - changed: {HistorySummary: {role: STOPPED}}
    - changed: {Node: {kind: REMOTE}}
    - with: {Online: n1}
    - with: {Suspected: n1}
    - with: {InMaintenance: n1}
    - with: {AcceptedAsFound: web}
    - with: [{RecordedResult: &h {resource: web, node: n1, historyId: web@n1, operation: stop, rc: 5}}, {ClassifiedResult: [*h, HARD_FAILURE]}]

"After a failure with on-fail fence, later failures on the node are disregarded":
  fires:
    given: [{HistorySummary: {resource: web, node: n1, failureResponse: FENCE, historyPosition: 2}}]
    concludes: [{FailuresMaskedByNodeFailure: [n1, 2]}]
  silent:
    - changed: {HistorySummary: {failureResponse: STANDBY}}
