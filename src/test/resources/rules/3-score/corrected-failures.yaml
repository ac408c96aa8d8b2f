"A start or monitor that failed with other parameters is forgotten, unless the failure must be kept":
  fires:
    given:
      - FailedResult:
          - {historyId: web@n1, resource: web, node: n1, operation: start, rc: 1, lastFailure: true, change: RESTART}
    concludes: [{ClearFailCount: [web@n1, n1, its parameters have changed since it failed]}]
  silent:
    - changed: {FailedResult: [{resource: web, node: n1, operation: start, lastFailure: true, change: PRIVATE_ONLY}]}
    - changed: {FailedResult: [{resource: web, node: n1, operation: stop, lastFailure: true, change: RESTART}]}
    - changed: {FailedResult: [{resource: web, node: n1, operation: start, change: RESTART}]}
    - with: {BlockingFailure: [web, n1]}
    - with: {Unclean: n1}
