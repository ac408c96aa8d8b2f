"A failure timeout applies unless the failures would block the resource":
  fires:
    given:
      - ConfiguredPrimitive: {name: web, options: {failure-timeout: 60s}}
      - Node: n1
    concludes:
      - FailureTimeout: [web, n1, 60]
  silent:
    - changed: {ConfiguredPrimitive: {options: {failure-timeout: 0}}}
    - changed: {ConfiguredPrimitive: {options: {}}}
    - with: {BlockingFailure: [web, n1]}

"A counted failure of an operation with on-fail block never expires":
  fires:
    given:
      - RecordedResult: {resource: web, node: n1, operation: monitor, intervalMs: 10000, rc: 1}
      - Operation: {resource: web, name: monitor, intervalMs: 10000, options: {on-fail: block}}
      - RecordedFailCount: {resource: web, node: n1, count: 1}
    concludes:
      - BlockingFailure: [web, n1]
  silent:
    - changed: {RecordedResult: {rc: 0}}
    - changed: {Operation: {options: {on-fail: restart}}}
    - changed: {Operation: {intervalMs: 20000}}
    - changed: {Operation: {name: start}}
    - changed: {Operation: {configured: false}}
    - changed: {Operation: {resource: other}}
    - changed: {RecordedFailCount: {count: 0}}
    - changed: {RecordedFailCount: {node: n2}}

"A failed stop that requires fencing never expires":
  fires:
    given:
      - ClusterOption: [fencing-enabled, true]
      - RecordedResult: {historyId: web@n1, resource: web, node: n1, order: 1, operation: stop, rc: 1}
      - Node: n1
      - Operation: {resource: web, name: stop}
    concludes:
      - BlockingFailure: [web, n1]
  silent:
    - changed: {ClusterOption: [fencing-enabled, false]}
    - changed: {RecordedResult: {rc: 0}}
    - changed: {RecordedResult: {status: -1}}
    - changed: {RecordedResult: {status: 7}}
    - changed: {Node: {kind: GUEST}}
    - changed: {Operation: {options: {on-fail: ignore}}}
    - with: {RecordedResult: {number: 1, historyId: web@n1, resource: web, node: n1, order: 2, operation: stop, rc: 0}}

"A failure with on-fail fence never expires":
  fires:
    given:
      - ClusterOption: [fencing-enabled, true]
      - RecordedResult: {historyId: web@n1, resource: web, node: n1, order: 1, operation: monitor, intervalMs: 10000, rc: 1}
      - Node: n1
      - Operation: {resource: web, name: monitor, intervalMs: 10000, options: {on-fail: fence}}
    concludes:
      - BlockingFailure: [web, n1]
  silent:
    - changed: {ClusterOption: [fencing-enabled, false]}
    - changed: {RecordedResult: {rc: 0}}
    - changed: {Node: {kind: GUEST}}
    - changed: {Operation: {options: {on-fail: restart}}}
    - with: {RecordedResult: {number: 1, historyId: web@n1, resource: web, node: n1, order: 2, operation: stop, rc: 0}}

"The fail count of a resource counts until its failure timeout has passed":
  fires:
    given:
      - RecordedFailCount: {resource: web, node: n1, count: 2, lastFailure: 100}
      - CurrentTime: 160
    concludes:
      - CurrentFailCount: [web, n1, 2]
  silent:
    - changed: {RecordedFailCount: {count: 0}}
    - with: {FailureTimeout: [web, n1, 59]}

"A result is past its failure timeout, unless newer failures still count":
  fires:
    given:
      - RecordedResult: &h {resource: web, node: n1, operation: monitor, rc: 1, changedAt: 100}
      - FailureTimeout: [web, n1, 60]
      - CurrentTime: 160
    concludes:
      - PastFailureTimeout: [*h]
  silent:
    - changed: {CurrentTime: 159}
    - changed: {RecordedResult: {changedAt: 0}}
    - changed: {RecordedResult: {status: 7}}
    - changed: {FailureTimeout: {node: n2}}
    - with: {CurrentFailCount: [web, n1, 1]}

"A result past its failure timeout has expired, unless it is a probe that found out the state":
  fires:
    given:
      - RecordedResult: &h {resource: web, node: n1, operation: probe, rc: 1, changedAt: 100}
      - PastFailureTimeout: [*h]
    concludes:
      - ExpiredFailure: [*h]
  silent:
    - changed: {RecordedResult: {rc: 7}}
    - changed: {RecordedResult: {rc: 0}}
    - changed: {RecordedResult: {rc: 8}}

"A recurring operation is scheduled again when its failure expires":
  fires:
    given:
      - RecordedResult: &h {resource: web, node: n1, operation: monitor, intervalMs: 10000, rc: 1}
      - ExpiredFailure: [*h]
      - Online: n1
    concludes:
      - RescheduleAfterExpiry: [*h]
  silent:
    - changed: {RecordedResult: {intervalMs: 0}}
    - changed: {RecordedResult: {rc: 0}}
    - changed: {Online: n2}
    - with: {Suspected: n1}

"A fail count is reset when all its failures are past their timeout":
  fires:
    given:
      - PastFailureTimeout: [&h {historyId: web@n1, resource: web, failCountName: web, node: n1, operation: monitor, rc: 1}]
      - RecordedFailCount: {resource: web, node: n1, count: 1}
    concludes:
      - ClearFailCount: [web@n1, n1, it expired]
  silent:
    - changed: {RecordedFailCount: {count: 0}}
    - changed: {RecordedFailCount: {node: n2}}
    - changed: {RecordedFailCount: {resource: other}}

"A fail count is reset when the parameters changed after a failed start or monitor":
  fires:
    given:
      - RecordedResult: &h {historyId: web@n1, resource: web, node: n1, operation: start, rc: 1, lastFailure: true, change: RESTART}
    concludes:
      - ClearFailCount: [web@n1, n1, it failed with other parameters]
  silent:
    - changed: {RecordedResult: {lastFailure: false}}
    - changed: {RecordedResult: {change: NONE}}
    - changed: {RecordedResult: {change: UNKNOWN}}
    - changed: {RecordedResult: {operation: promote}}
    - changed: {RecordedResult: {operation: stop}}
    - with: {PastFailureTimeout: [*h]}

"The failures of a connection expire after its reconnect interval":
  fires:
    given: [{RemoteConnection: [far, far, 60000]}, {Node: n1}]
    concludes: [{FailureTimeout: [far, n1, 60]}]
  silent:
    - changed: {RemoteConnection: [far, far, 0]}
    - with: {BlockingFailure: [far, n1]}

"With fencing, the loss of a connection with a reconnect interval expires only after its node has been fenced":
  fires:
    given:
      - ClusterOption: [fencing-enabled, true]
      - RecordedResult: &h {resource: far, node: n1, operation: monitor, intervalMs: 10000}
      - RemoteConnection: [far, far, 60000]
    concludes:
      - ExpiresAfterFencing: [*h]
  silent:
    - changed: {ClusterOption: [fencing-enabled, false]}
    - changed: {RemoteConnection: [far, far, 0]}
    - with: {RemoteNodeReported: [far, true]}

"An old failure of a connection with a reconnect interval is reset even if its fail count is 0":
  fires:
    given:
      - RecordedResult: &h {resource: far, node: n1, operation: monitor, intervalMs: 10000, lastFailure: true}
      - PastFailureTimeout: [*h]
      - RemoteConnection: [far, far, 60000]
    concludes:
      - ClearFailCount: [far, n1, the connection is due for another attempt]
  silent:
    - with: {RecordedFailCount: {resource: far, node: n1, count: 1}}
