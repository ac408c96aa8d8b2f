"A failed check for progress never leaves the last instance of a service stopped":
  fires:
    given:
      - UnresolvedCheckFailure: [peer, n1]
      - Resource: {id: peer, options: {drover-check.height.advances-within: 30s, migration-threshold: "2"}}
      - CurrentTime: {seconds: 100}
      - CurrentFailCount: [peer, n1, 2]
      - FailureResponse: [{historyId: peer@n1, failCountName: peer, node: n1, operation: monitor, intervalMs: 1000}, RESTART]
    concludes: [{ClearFailCount: [peer@n1, n1, "it has no other node, and its progress may depend on it"]}]
  silent:
    - with: {Placed: [peer, n2, STARTED, peer]}
    - changed: {Resource: {options: {drover-check.up.command: "true", migration-threshold: "2"}}}
    - changed: {CurrentFailCount: {count: 1}}
    - changed: {CurrentFailCount: {count: 1000000}}
    - changed: {FailureResponse: {onFail: STOP}}
    - with: {FailureResponse: [{historyId: peer@n1, operation: start}, RESTART]}
    - with: {FailureResponse: [{historyId: peer@n1, operation: demote}, RESTART]}
