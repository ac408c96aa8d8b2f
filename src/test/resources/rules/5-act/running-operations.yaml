"A recurring operation is unwanted if it was disabled or removed from the configuration":
  fires:
    given:
      - RecordedResult: &running {resource: web, node: n1, operation: monitor, intervalMs: 10000}
      - RunningOperation: [web, *running]
      - Resource: web
    concludes: [{RemovedOperation: [web, *running]}]
  silent:
    - with: {Operation: {resource: web, name: monitor, intervalMs: 10000}}
    - changed: {Resource: {removed: true}}

"With cancel-removed-actions on, an unwanted recurring operation is cancelled":
  fires:
    given:
      - ClusterOption: [cancel-removed-actions, "true"]
      - RecordedResult: &unwanted {resource: web, node: n1, operation: monitor, intervalMs: 10000}
      - RemovedOperation: [web, *unwanted]
    concludes: [{CancelRecordedOperation: [web, *unwanted, it is disabled or no longer configured]}]
  silent:
    - changed: {ClusterOption: {value: "false"}}

"The failures from which a resource has recovered are forgotten when an unwanted operation is cancelled":
  fires:
    given:
      - ClusterOption: [cancel-removed-actions, "true"]
      - RecordedResult: &cancelled {resource: web, node: n1, operation: monitor, intervalMs: 10000}
      - RemovedOperation: [web, *cancelled]
      - RecordedFailCount: {resource: web, node: n1, count: 1}
    concludes: [{ClearFailCount: [web, n1, its operations have changed]}]
  silent:
    - changed: {ClusterOption: {value: "false"}}
    - changed: {RecordedFailCount: {node: n2}}
    - with: {Failed: [web, n1]}
    - with: {BlockingFailure: [web, n1]}
    - with: {Unclean: n1}

"No operation recurs on a node in maintenance, even for a resource that is stopped there":
  fires:
    given:
      - InMaintenance: n1
      - RecordedResult: &onNode {resource: web, node: n1, operation: monitor, intervalMs: 10000}
      - RunningOperation: [web, *onNode]
    concludes: [{CancelRecordedOperation: [web, *onNode, its node is in maintenance]}]
  silent:
    - changed: {InMaintenance: n2}
    - with: {RunRecurringForStopped: [web, {resource: web, name: monitor, intervalMs: 10000}, n1]}

"A recurring operation whose failure has expired is renewed, so that it reports the present state":
  fires:
    given:
      - RecordedResult: &expired {resource: web, node: n1, operation: monitor, intervalMs: 10000}
      - RescheduleAfterExpiry: [*expired]
      - RunningOperation: [web, *expired]
    concludes: [{RedoOperation: [web, monitor, 10000]}]
  silent:
    - without: RunningOperation
