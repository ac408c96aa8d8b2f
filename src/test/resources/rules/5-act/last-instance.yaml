"A failed check for progress never leaves the last instance of a service stopped":
  fires:
    given:
      - UnresolvedCheckFailure: [peer, n1]
      - Resource: {id: peer, options: {drover-check.height.advances-within: 30s, migration-threshold: "2"}}
      - OnlyMonitorFailed: [peer, n1, peer@n1]
      - CurrentFailCount: [peer, n1, 2]
    concludes: [{ClearFailCount: [peer@n1, n1, "it has no other node, and its progress may depend on it"]}]
  silent:
    - with: {Placed: [peer, n2, STARTED, peer]}
    - changed: {Resource: {options: {drover-check.up.command: "true", migration-threshold: "2"}}}
    - changed: {CurrentFailCount: {count: 1}}
    - changed: {CurrentFailCount: {count: 1000000}}
    - with: {FailureResponse: [{historyId: peer@n1, operation: monitor, intervalMs: 1000}, STOP]}
    - without: {OnlyMonitorFailed: [peer, n1, peer@n1]}
    - with: [{Placed: [peer, n2, STARTED, peer]}, {OverdueHandover: [peer, n2, n3]}]

"For the node that signed last, another node on which the handover is overdue is no place":
  fires:
    given:
      - HandoverState: [peer, n1, true, true, 0, 0, false, 0]
      - HandoverState: [peer, n2, false, false, 10000, 0, false, 0]
      - CurrentTime: {seconds: 70}
    concludes: [{OverdueHandover: [peer, n2, n1]}]
  silent:
    - changed: {CurrentTime: {seconds: 69}}
    - with: {MaySign: [peer, n2]}
