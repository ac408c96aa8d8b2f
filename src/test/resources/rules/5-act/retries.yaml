"A cleanly stopped service that its failures keep from running awaits a retry, if it has x-drover-retry-after":
  fires:
    given:
      - Resource: {id: web, kind: PRIMITIVE, failCountName: web, options: {x-drover-retry-after: 10s}}
      - CurrentFailCount: [web, n1, 3]
      - Online: n1
      - FailureBanTarget: [web, web]
      - Ban: [web, n1, migration-threshold]
    concludes: [{AwaitsRetry: [web, n1, 10000]}]
  silent:
    - changed: {Resource: {id: web, options: {x-drover-retry-after: "0"}}}
    - with: {Placed: [web, n2, STARTED, web]}
    - with: {Active: [web, n2, STARTED]}
    - with: {RoleLimit: [web, STOPPED, target-role=Stopped]}
    - with: {MustNotBePlaced: [web, stop-all-resources]}
    - with: {FailureResponse: [{resource: web}, STOP]}
    - with: {FailedResult: [{resource: web, operation: stop}]}
    - with: {BlockingFailure: [web, n2]}
    - with: {OtherSignerDetected: [web, n2]}

"A cleanly stopped instance that has reached the default threshold of its clone awaits a retry":
  fires:
    given:
      - DefaultCloneThreshold: proxy
      - Resource: {id: proxy, kind: PRIMITIVE, failCountName: proxy, options: {x-drover-retry-after: 10s, migration-threshold: "3"}}
      - CurrentFailCount: [proxy, n1, 3]
      - Online: n1
    concludes: [{AwaitsRetry: [proxy, n1, 10000]}]
  silent:
    - without: DefaultCloneThreshold
    - changed: {CurrentFailCount: [proxy, n1, 2]}
    - with: {Active: [proxy, n1, STARTED]}
    - with: {RoleLimit: [proxy, STOPPED, target-role=Stopped]}
    - with: {MustNotBePlaced: [proxy, stop-all-resources]}
    - with: {FailureResponse: [{resource: proxy}, STOP]}
    - with: {FailedResult: [{resource: proxy, operation: stop}]}
    - with: {BlockingFailure: [proxy, n1]}
    - with: {OtherSignerDetected: [proxy, n2]}

"A signer that waits on a node without new blocks awaits a retry on the nodes from which failures have banned it":
  fires:
    given:
      - Signer: [peer, peer, STARTED, 5000]
      - Placed: [peer, n2, STARTED, peer]
      - TriedFollower: {resource: peer, node: n2, current: true, finished: true}
      - CurrentTime: {seconds: 100}
      - HandoverState: {resource: peer, node: n2, awaitedTimeMs: 40000}
      - Resource: {id: peer, kind: PRIMITIVE, failCountName: peer, options: {x-drover-retry-after: 10s}}
      - CurrentFailCount: [peer, n1, 3]
      - Usable: n1
      - FailureBanTarget: [peer, peer]
      - Ban: [peer, n1, migration-threshold]
    concludes: [{AwaitsRetry: [peer, n1, 10000]}]
  silent:
    - changed: {TriedFollower: {advancing: true}}
    - changed: {TriedFollower: {finished: false}}
    - changed: {CurrentTime: {seconds: 99}}
    - changed: {HandoverState: {claimedElsewhere: true}}
    - changed: {Resource: {id: peer, options: {x-drover-retry-after: "0"}}}
    - without: Usable
    - without: Ban
    - with: {MaySign: [peer, n2]}
    - with: {FailureResponse: [{resource: peer}, STOP]}
    - with: {FailedResult: [{resource: peer, operation: stop}]}
    - with: {BlockingFailure: [peer, n1]}
    - with: {OtherSignerDetected: [peer, n1]}

"The pause before a retry doubles with each recent retry":
  fires:
    given:
      - AwaitsRetry: [web, n1, 10000]
      - RecordedFailCount: [web, web, n1, 3, 5000]
      - BecameTrue: ["#has-failures", web, 4970, 2]
      - BecameTrue: ["#has-failures", web, 4950, 3]
    concludes: [{RetryAt: [web, n1, 5040]}, {RecheckAt: 5040}]
  silent:
    - without: RecordedFailCount

"The failures of a service are cleared when its retry is due":
  fires:
    given:
      - RetryAt: [web, n1, 5040]
      - CurrentTime: 5040
      - RecordedResult: {historyId: web@n1, resource: web, node: n1}
    concludes: [{ClearFailCount: [web@n1, n1, "it is tried again after its pause"]}]
  silent:
    - changed: {CurrentTime: 5039}
