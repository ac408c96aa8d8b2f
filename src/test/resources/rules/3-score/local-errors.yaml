"A resource has just worked on the node where it ran last":
  fires:
    given:
      - ClassifiedResult: [&h {failCountName: web, node: n2, operation: start, rc: 6}, FATAL_FAILURE]
      - LastLocation: {resource: web, node: n1}
    concludes: [{WorkedOnNode: [*h, n1]}]
  silent:
    - changed: {ClassifiedResult: {outcome: FAILURE}}
    - changed: {LastLocation: {node: n2}}
    - changed: {LastLocation: {resource: other}}

"A resource has just worked on a node that it left at most ten minutes before its failure":
  fires:
    given:
      - ClassifiedResult: [&h {failCountName: web, node: n2, operation: monitor, rc: 6, changedAt: 1000}, FATAL_FAILURE]
      - PastMove: {resource: web, source: n1, target: n2, time: 400, number: 1}
    concludes: [{WorkedOnNode: [*h, n1]}]
  silent:
    - changed: {ClassifiedResult: {outcome: FAILURE}}
    - changed: {PastMove: {time: 399}}
    - changed: {PastMove: {number: 2}}
    - changed: {PastMove: {target: n3}}
    - changed: {PastMove: {resource: other}}

"A clone has just worked on the nodes where it was started, or where its monitor succeeds":
  fires:
    given:
      - ClassifiedResult: [&h {failCountName: web, node: n2, operation: start, rc: 6}, FATAL_FAILURE]
      - Resource: {id: "web:0", failCountName: web, anonymous: true}
      - Node: {id: n1}
      - LastStart: {resource: web, node: n1}
    concludes: [{WorkedOnNode: [*h, n1]}]
  silent:
    - changed: {ClassifiedResult: {outcome: FAILURE}}
    - changed: {Resource: {anonymous: false}}
    - changed: {LastStart: {node: n2}}
    - changed: {LastStart: {resource: other}}

"A configuration error is local if the same parameters have just worked on another node":
  fires:
    given:
      - WorkedOnNode: [&h {failCountName: web, node: n2, operation: start, rc: 6}, n1]
    concludes: [{LocalConfigurationError: [*h]}]
  silent:
    - with: {ClassifiedResult: [{failCountName: web, node: n1, operation: start, rc: 6}, FATAL_FAILURE]}
    - with: {RecordedResult: {failCountName: web, node: n1, operation: stop, change: RESTART}}
    - with: {RecordedResult: {failCountName: web, node: n1, operation: stop, change: RELOADABLE}}

"A local configuration error bans the resource only from its node":
  fires:
    given:
      - LocalConfigurationError: [&h {historyId: web@n2, resource: web, node: n2, operation: start, rc: 6}]
      - FailureResponse: [*h, RESTART]
      - HistoryWithFailureOrMigration: {resource: web, node: n2, historyId: web@n2}
      - FailureBanTarget: [web, web]
    concludes: [{Ban: [web, n2, a configuration error on that node]}]
  silent:
    - changed: {FailureResponse: {onFail: IGNORE}}
    - changed: {HistoryWithFailureOrMigration: {historyId: web@n1}}
    - changed: {FailureBanTarget: {resource: other}}
