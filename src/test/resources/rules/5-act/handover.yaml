"A follower that failures keep from its waiting signer is tried again 15 seconds after the last one":
  fires:
    given:
      - Signer: [peer, Peer, STARTED, 5000]
      - Placed: [peer, n1, STARTED, peer]
      - ChainFollower: [peer, citizen, citizen]
      - Resource: citizen
      - RecordedFailCount: [citizen, citizen, n1, 3, 100]
      - FailureResponse: [{historyId: citizen@n1, failCountName: citizen, node: n1, operation: start}, RESTART]
      - CurrentTime: {seconds: 115}
    concludes: [{ClearFailCount: [citizen@n1, n1, peer waits for a block there]}]
  silent:
    - with: {MaySign: [peer, n1]}
    - with: {Placed: [citizen, n1, STARTED, citizen]}
    - changed: {Placed: {node: n2}}
    - changed: {FailureResponse: {onFail: STOP}}
    - with: {FailureResponse: [{historyId: citizen@n1, operation: stop}, RESTART]}
