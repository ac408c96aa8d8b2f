"A failed stop keeps the resource from starting there again":
  fires:
    given:
      - RecordedResult: &h {historyId: web@n1, resource: web, node: n1, operation: stop, rc: 1}
      - FailureResponse: [*h, FENCE]
      - HistoryWithFailureOrMigration: {resource: web, node: n1, historyId: web@n1}
    concludes:
      - Ban: [web, n1, a failed stop]
  silent:
    - changed: {FailureResponse: {onFail: IGNORE}}
    - changed: {FailureResponse: {onFail: RESTART_CONTAINER}}
    - changed: {RecordedResult: {operation: start}}
    - changed: {HistoryWithFailureOrMigration: {historyId: web@n2}}

"A failure with on-fail migrate keeps the resource away from the node":
  fires:
    given: [{HistorySummary: {resource: web, node: n1, failureResponse: BAN}}]
    concludes: [{Ban: [web, n1, a failure with on-fail migrate]}]
  silent:
    - changed: {HistorySummary: {failureResponse: RESTART}}
    - with: {FailuresMaskedByNodeFailure: [n1, -1]}

"Where an instance failed with on-fail stop, no other instance takes its place":
  fires:
    given: [{HistorySummary: {resource: "web:0", node: n1, failureResponse: STOP}}, {FailureBanTarget: ["web:0", web-clone]}]
    concludes: [{Ban: [web-clone, n1, a failure with on-fail stop]}]
  silent:
    - changed: {HistorySummary: {failureResponse: RESTART}}
    - changed: {FailureBanTarget: {target: "web:0"}}
    - with: {FailuresMaskedByNodeFailure: [n1, -1]}

"A failure that is unrecoverable on a node bans the resource from it":
  fires:
    given:
      - ClassifiedResult: [&h {historyId: web@n1, resource: web, node: n1, operation: start, rc: 5}, HARD_FAILURE]
      - FailureResponse: [*h, RESTART]
      - HistoryWithFailureOrMigration: {resource: web, node: n1, historyId: web@n1}
      - FailureBanTarget: [web, web-clone]
    concludes:
      - Ban: [web-clone, n1, a failure that cannot be mended there]
  silent:
    - changed: {ClassifiedResult: {outcome: FAILURE}}
    - changed: {FailureResponse: {onFail: IGNORE}}
    - changed: {HistoryWithFailureOrMigration: {historyId: web@n2}}
    - changed: {FailureBanTarget: {resource: other}}

"An agent that is not installed keeps the resource away from the node":
  fires:
    given:
      - ClassifiedResult: [{historyId: web@n1, resource: web, node: n1, operation: probe, rc: 5}, UNRUNNABLE_PROBE]
      - HistoryWithFailureOrMigration: {resource: web, node: n1, historyId: web@n1}
      - FailureBanTarget: [web, web]
    concludes:
      - Ban: [web, n1, its agent not being able to run there]
  silent:
    - changed: {ClassifiedResult: {outcome: FAILURE}}
    - changed: {HistoryWithFailureOrMigration: {historyId: web@n2}}
    - changed: {FailureBanTarget: {resource: other}}

"A failure that is unrecoverable on all nodes keeps the resource stopped":
  fires:
    given:
      - ClassifiedResult: [&h {historyId: web@n1, resource: web, node: n1, operation: start, rc: 6}, FATAL_FAILURE]
      - FailureResponse: [*h, RESTART]
      - HistoryWithFailureOrMigration: {resource: web, node: n1, historyId: web@n1}
      - FailureBanTarget: [web, web]
    concludes:
      - ScoreOnAllNodes: [web, -INFINITY, a failure that cannot be mended anywhere]
  silent:
    - with: {LocalConfigurationError: [*h]}
    - changed: {ClassifiedResult: {outcome: HARD_FAILURE}}
    - changed: {FailureResponse: {onFail: IGNORE}}
    - changed: {HistoryWithFailureOrMigration: {historyId: web@n2}}
    - changed: {FailureBanTarget: {resource: other}}

"The failures of a resource count against it":
  fires:
    given: [{Resource: {id: "web:0", failCountName: web}}, {CurrentFailCount: [web, n1, 3]}]
    concludes: [{FailCountShare: ["web:0", "web:0", n1, 3]}]
  silent:
    - changed: {CurrentFailCount: {resource: other}}
    - changed: {Resource: {kind: GROUP}}

"Failures inside another resource count against that resource too, unless it is a bundle's container":
  fires:
    given: [{RunsInside: [web, machine]}, {FailCountShare: [web, web, n1, 3]}]
    concludes: [{FailCountShare: [machine, web, n1, 3]}]
  silent:
    - changed: {FailCountShare: {resource: other}}
    - with: {BundleReplica: {container: machine}}

"The failures that count against a resource on a node are added up":
  fires:
    given:
      - Resource: machine
      - FailCountShare: [machine, machine, n1, 1]
      - FailCountShare: [machine, web, n1, 2]
    concludes: [{TotalFailCount: [machine, n1, 3]}]
  silent:
    - changed: {Resource: {id: web}}
    - changed: {Resource: {kind: GROUP}}

"A resource that failed migration-threshold times on a node is banned from it":
  fires:
    given:
      - Resource: {id: "web:0", failCountName: web, options: {migration-threshold: 3}}
      - TotalFailCount: ["web:0", n1, 3]
      - FailureBanTarget: ["web:0", web-clone]
    concludes:
      - Ban: [web-clone, n1, migration-threshold]
  silent:
    - changed: {TotalFailCount: {count: 2}}
    - changed: {TotalFailCount: {resource: other}}
    - changed: {Resource: {options: {migration-threshold: 0}}}
    - changed: {Resource: {options: {}}}
    - changed: {Resource: {kind: GROUP}}
    - with: {FailCountBeingCleared: ["web:0", n1]}
    - with: {FailureIgnored: ["web:0", n1]}

"A resource with a fail count of INFINITY on a node is banned from it":
  fires:
    given:
      - Resource: web
      - TotalFailCount: [web, n1, INFINITY]
      - FailureBanTarget: [web, web]
    concludes:
      - Ban: [web, n1, a fail count of INFINITY]
  silent:
    - changed: {TotalFailCount: {count: 999999}}
    - changed: {Resource: {options: {migration-threshold: 3}}}
    - changed: {Resource: {kind: GROUP}}
    - with: {FailCountBeingCleared: [web, n1]}
    - with: {FailureIgnored: [web, n1]}

"The failures in a history no longer count for its resource when their fail count is reset":
  fires:
    given: [{ClearFailCount: [web@n1, n1]}, {HistorySummary: {resource: "web:0", node: n1, historyId: web@n1, hasIncidents: true}}]
    concludes: [{FailCountBeingCleared: ["web:0", n1]}]
  silent:
    - changed: {HistorySummary: {historyId: web@n2}}
    - changed: {HistorySummary: {node: n2}}
    - changed: {HistorySummary: {hasIncidents: false}}

"A resource has an incident if any of its histories contains one":
  fires:
    given: [{HistoryWithFailureOrMigration: {resource: web, node: n1, historyId: web@n1}}]
    concludes: [{HasIncident: web}]
  silent:
    - without: HistoryWithFailureOrMigration

"A resource has an incident if any of its failures count":
  fires:
    given: [{TotalFailCount: [web, n1, 3]}]
    concludes: [{HasIncident: web}]
  silent:
    - without: TotalFailCount

"A ban of one instance of an anonymous clone bans the whole clone":
  fires:
    given: [{HasIncident: "web:0"}, {Resource: {id: "web:0", anonymous: true, outermost: web-clone}}]
    concludes: [{FailureBanTarget: ["web:0", web-clone]}]
  silent:
    - changed: {HasIncident: "web:1"}
    - changed: {Resource: {anonymous: false}}
    - changed: {Resource: {kind: GROUP}}

"A ban of any other resource applies to that resource only":
  fires:
    given: [{HasIncident: web}, {Resource: {id: web, outermost: site}}]
    concludes: [{FailureBanTarget: [web, web]}]
  silent:
    - changed: {HasIncident: db}
    - changed: {Resource: {anonymous: true}}
    - changed: {Resource: {kind: GROUP}}
