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

