"A failed check is unresolved until the checks of its resource begin to pass on some node":
  fires:
    given:
      - Resource: {id: web, options: {drover-check.up.command: "true"}}
      - NodeAttribute: [n1, "#check-failed-web", "100"]
    concludes: [{UnresolvedCheckFailure: [web, n1]}]
  silent:
    - with: {NodeAttribute: [n2, "#check-passed-web", "101"]}
    - changed: {Resource: {options: {}}}

"Failed monitors are not counted while the checks of their resource fail on several nodes":
  fires:
    given:
      - UnresolvedCheckFailure: [web, n1]
      - UnresolvedCheckFailure: [web, n2]
      - CurrentFailCount: [web, n1, 1]
      - OnlyMonitorFailed: [web, n1, web@n1]
    concludes: [{ClearFailCount: [web@n1, n1, its checks fail on other nodes too]}]
  silent:
    - changed: {CurrentFailCount: {count: 1000000}}
    - with: {FailureResponse: [{historyId: web@n1, operation: monitor, intervalMs: 1000}, FENCE]}
    - without: {OnlyMonitorFailed: [web, n1, web@n1]}

"A resource whose checks fail on several nodes avoids these nodes":
  fires:
    given: [{UnresolvedCheckFailure: [web, n1]}, {UnresolvedCheckFailure: [web, n2]}, {Resource: web}]
    concludes: [{AvoidsNode: [web, n1, a failed check]}, {AvoidsNode: [web, n2, a failed check]}]
  silent:
    - without: {UnresolvedCheckFailure: [web, n2]}

"A resource does not return to a node where its checks failed, until they have passed somewhere":
  fires:
    given: [{LastLocation: [web, STARTED, n2]}, {UnresolvedCheckFailure: [web, n1]}, {Resource: web}]
    concludes: [{ScoreOnNode: [web, n2, 100000, checks that failed on another node]}]
  silent:
    - changed: {LastLocation: {node: n1}}

"A service with role commands can be promoted wherever it runs":
  fires:
    given: [{Resource: {id: "db:0", kind: PRIMITIVE, promotable: true, options: {drover-role.query: role}}}, {Node: n1}]
    concludes: [{PromotionScoreOnNode: ["db:0", n1, 2, its role commands]}]
  silent:
    - changed: {Resource: {options: {}}}

"The failures of promotions and demotions are counted apart":
  fires:
    given: [{NodeAttribute: [n1, "fail-count-db#promote_0", "2"]}]
    concludes: [{RoleFailCount: [db, n1, promote, 2]}]
  silent:
    - changed: {NodeAttribute: {name: "fail-count-db#start_0"}}
    - changed: {NodeAttribute: {name: "last-failure-db#promote_0"}}

"A failed check is the only failure in a history without a failed start, stop or promotion":
  fires:
    given:
      - UnresolvedCheckFailure: [web, n1]
      - FailureResponse: [{historyId: web@n1, failCountName: web, node: n1, operation: monitor, intervalMs: 1000}, RESTART]
    concludes: [{OnlyMonitorFailed: [web, n1, web@n1]}]
  silent:
    - with: {FailureResponse: [{historyId: web@n1, operation: start}, RESTART]}
    - with: {FailureResponse: [{historyId: web@n1, operation: demote}, RESTART]}
    - with:
        - FailureResponse: [{historyId: web@n1, operation: demote, order: 1}, RESTART]
        - RecordedResult: {historyId: web@n1, operation: stop, order: 2}
        - RoleFailCount: [web, n1, promote, 1]
