"A follower that failures keep from its waiting signer is tried again 15 seconds after the last one":
  fires:
    given:
      - Signer: [peer, Peer, STARTED, 5000]
      - Node: n1
      - ChainFollower: [peer, citizen, citizen]
      - Resource: citizen
      - RecordedFailCount: [citizen, citizen, n1, 3, 100]
      - FailureResponse: [{historyId: citizen@n1, failCountName: citizen, node: n1, operation: start}, RESTART]
    concludes: [{FollowerRetry: [citizen@n1, n1, peer, 115]}]
  silent:
    - with: {TargetRole: [Peer, STOPPED]}
    - with: {OtherSignerDetected: [peer, n2]}
    - with: {Placed: [citizen, n1, STARTED, citizen]}
    - with: {Placed: [peer, n2, STARTED, peer]}
    - changed: {FailureResponse: {onFail: STOP}}
    - with: {FailureResponse: [{historyId: citizen@n1, operation: stop}, RESTART]}

"The failures of a follower are forgotten when its retry is due":
  fires:
    given: [{FollowerRetry: [citizen@n1, n1, peer, 115]}, {CurrentTime: {seconds: 115}}]
    concludes: [{ClearFailCount: [citizen@n1, n1, peer waits for a block there]}]
  silent:
    - changed: {CurrentTime: {seconds: 114}}

"The cluster decides again when the retry of a follower is due":
  fires:
    given: [{FollowerRetry: [citizen@n1, n1, peer, 115]}, {CurrentTime: {seconds: 114}}]
    concludes: [{RecheckAt: 115}]
  silent:
    - changed: {CurrentTime: {seconds: 115}}
