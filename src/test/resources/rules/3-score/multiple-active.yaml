"With multiple-active stop_only, a multiply active resource is stopped everywhere":
  fires:
    given: [{MultiplyActive: web}, {Resource: {id: web, options: {multiple-active: stop_only}}}]
    concludes: [{ScoreOnAllNodes: [web, -INFINITY, being multiply active]}, {AllCopiesStop: web}]
  silent:
    - changed: {Resource: {options: {multiple-active: stop_start}}}
    - changed: {Resource: {id: other}}
    - with: {ExemptFromScoring: web}
    - with: {UnfinishedMigration: [web, n1, n2]}

"The cluster remembers that multiple-active has stopped two copies of a resource":
  fires:
    given:
      - AllCopiesStop: web
      - Active: [web, n1, STARTED]
      - Active: [web, n2, STARTED]
      - Online: n1
      - Online: n2
    concludes:
      - ConditionHolds: ["#multiply-active", web]
  silent:
    - with: {MayNotRecover: web}
    - with: {DanglingMigration: [web, n2]}

"With multiple-active stop_only, a resource that was multiply active stays stopped until a cleanup":
  fires:
    given:
      - TrueSince: ["#multiply-active", web]
      - Resource: {id: web, options: {multiple-active: stop_only}}
    concludes:
      - ConditionHolds: ["#multiply-active", web]
      - ScoreOnAllNodes: [web, -INFINITY, "having been multiply active, until a cleanup"]
  silent:
    - changed: {TrueSince: {name: busy}}
    - changed: {Resource: {options: {multiple-active: stop_start}}}
