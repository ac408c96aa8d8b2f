"A failure with on-fail block waits for a cleanup instead of expiring":
  fires:
    given:
      - FailedResult: [{resource: web, node: n1, operation: start, rc: 1}]
      - Operation: {resource: web, name: start, options: {on-fail: block}}
    concludes: [{BlockingFailure: [web, n1]}]
  silent:
    - changed: {Operation: {options: {on-fail: restart}}}
    - changed: {Operation: {name: stop}}
    - changed: {FailedResult: [{resource: web, node: n1, operation: start, rc: 1, interrupted: true}]}

"A failure that leaves the role of a resource in doubt does not expire until a later result shows the role":
  fires:
    given:
      - FailedResult: [{resource: web, node: n1, order: 1, operation: start, rc: 1}]
    concludes: [{BlockingFailure: [web, n1]}]
  silent:
    - changed: {FailedResult: [{resource: web, node: n1, operation: monitor, intervalMs: 10000, rc: 1}]}
    - changed: {FailedResult: [{resource: web, node: n1, operation: start, status: 7, rc: 5}]}
    - changed: {FailedResult: [{resource: web, node: n1, operation: probe, expected: 7, rc: 2}]}
    - changed: {FailedResult: [{resource: web, node: n1, operation: probe, expected: 7, rc: 5, inBundle: true}]}
    - with: {Operation: {resource: web, name: start, options: {on-fail: ignore}}}
    - with: {RecordedResult: {number: 1, resource: web, order: 2, operation: stop}}
    - with: {RecordedResult: {number: 1, resource: web, order: 2, operation: start, status: -1, rc: 193}}

"The loss of a connection does not expire until its remote node is fenced or connected again":
  fires:
    given:
      - FailedResult:
          - &h {historyId: far@n1, resource: far, node: n1, order: 1, operation: monitor, intervalMs: 20000, rc: 1, changedAt: 1000}
      - ClusterOption: [fencing-enabled, true]
      - RemoteConnection: [far, far, 0]
      - Node: {id: far, kind: REMOTE}
    concludes: [{ExpiresAfterFencing: [*h]}]
  silent:
    - changed: {ClusterOption: [fencing-enabled, false]}
    - changed: {Node: {kind: GUEST}}
    - changed: {FailedResult: [{historyId: far@n1, resource: far, node: n1, operation: start, rc: 1}]}
    - with: {RemoteNodeReported: [far, true]}
    - with: {Operation: {resource: far, name: monitor, intervalMs: 20000, options: {on-fail: ignore}}}
    - with: {RecordedResult: {number: 1, historyId: far@n1, resource: far, order: 2, operation: stop}}
    - with: {RecordedResult: {number: 1, historyId: far@n2, resource: far, operation: start, changedAt: 1001}}

"While one failure waits for fencing, no failure of that resource expires on its node":
  fires:
    given:
      - ExpiresAfterFencing: [{resource: far, node: n1}]
    concludes: [{BlockingFailure: [far, n1]}]
  silent:
    - without: ExpiresAfterFencing
