"An unexpected result that is not a success is a failure, however old it is":
  fires:
    given:
      - RecordedResult: &h {resource: web, node: n1, operation: start, rc: 1}
    concludes: [{FailedResult: [*h]}]
  silent:
    - changed: {RecordedResult: {rc: 0}}
    - changed: {RecordedResult: {status: -1}}
    - changed: {RecordedResult: {status: 1}}
    - changed: {RecordedResult: {operation: notify}}
    - with: {ClassifiedResult: [*h, SUCCESS]}

"The failure-timeout of a resource that has failed applies on every node":
  fires:
    given:
      - ConfiguredPrimitive: {name: web, options: {failure-timeout: 2min}}
      - RecordedFailCount: [web, web, n1, 1, 1000]
      - Node: n1
    concludes: [{FailureTimeout: [web, n1, 120]}]
  silent:
    - changed: {ConfiguredPrimitive: {options: {failure-timeout: 0}}}
    - changed: {RecordedFailCount: {baseName: db}}
    - with: {RemoteConnection: [web, far, 60000]}

"The reconnect interval of a connection replaces its failure-timeout":
  fires:
    given: [{RemoteConnection: [far, far, 1500]}, {Node: {id: n1, kind: MEMBER}}]
    concludes: [{FailureTimeout: [far, n1, 2]}]
  silent:
    - changed: {RemoteConnection: {reconnectMs: 0}}
    - changed: {Node: {kind: REMOTE}}

"A fail count expires when the timeout has passed since its last failure":
  fires:
    given: [{FailureTimeout: [web, n1, 60]}, {RecordedFailCount: ["web:1", web, n1, 2, 1000]}, {CurrentTime: 1060}]
    concludes: [{ExpiredFailCount: ["web:1", n1]}]
  silent:
    - changed: {CurrentTime: {seconds: 1059}}
    - changed: {RecordedFailCount: {lastFailure: 0}}
    - changed: {RecordedFailCount: {count: 0}}
    - changed: {RecordedFailCount: {node: n2}}
    - with: {BlockingFailure: [web, n1]}

"A fail count applies until it expires":
  fires:
    given: [{RecordedFailCount: [web, web, n1, 2, 1000]}]
    concludes: [{CurrentFailCount: [web, n1, 2]}]
  silent:
    - changed: {RecordedFailCount: {count: 0}}
    - with: {ExpiredFailCount: [web, n1]}

"An expired fail count is cleared, together with the record of the last failure":
  fires:
    given: [{ExpiredFailCount: [web, n1]}, {RecordedResult: {historyId: web@n1, resource: web, node: n1}}]
    concludes: [{ClearFailCount: [web@n1, n1, its failures have expired]}]
  silent:
    - changed: {RecordedResult: {node: n2}}
    - changed: {RecordedResult: {failCountName: "web:1"}}

"A failed result is due to expire when the timeout has passed since it was recorded":
  fires:
    given:
      - FailureTimeout: [web, n1, 60]
      - FailedResult: [&h {resource: web, node: n1, operation: start, rc: 1, changedAt: 1000}]
      - CurrentTime: 1060
    concludes: [{PastFailureTimeout: [*h]}]
  silent:
    - changed: {CurrentTime: {seconds: 1059}}
    - changed: {FailedResult: [{resource: web, node: n1, operation: start, rc: 1, changedAt: 0}]}
    - changed: {FailureTimeout: {node: n2}}

"A failed result that is due expires, unless something still depends on it":
  fires:
    given:
      - PastFailureTimeout: [&h {resource: web, node: n1, operation: monitor, intervalMs: 10000, rc: 1}]
    concludes: [{ExpiredFailure: [*h]}]
  silent:
    - with: {BlockingFailure: [web, n1]}
    - with: {CurrentFailCount: [web, n1, 2]}

"After a failed stop has expired, the resource still counts as active":
  fires:
    given:
      - ExpiredFailure: [&h {resource: web, node: n1, operation: stop, rc: 1}]
      - ConfiguredPrimitive: web
    concludes: [{RoleAfterResult: [*h, STARTED, true, NOTHING]}]
  silent:
    - changed: {ExpiredFailure: [{resource: web, node: n1, operation: start, rc: 1}]}
    - changed: {ExpiredFailure: [{resource: web, node: n1, operation: stop, status: 7}]}
    - with: {RunsInside: [web, vm]}

"A recurring operation whose newest result has expired must report again":
  fires:
    given:
      - ExpiredFailure: [&h {resource: web, operation: monitor, intervalMs: 10000, order: 1, rc: 1}]
    concludes: [{RescheduleAfterExpiry: [*h]}]
  silent:
    - changed: {ExpiredFailure: [{resource: web, operation: start, order: 1, rc: 1}]}
    - with: {RecordedResult: {number: 1, resource: web, operation: monitor, intervalMs: 10000, order: 2}}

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
