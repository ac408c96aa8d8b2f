"A resource that is placed on another node than the one it runs on is stopped to move":
  fires:
    given: [{Placed: [web, n2, STARTED]}, {RunsOn: [web, n1]}]
    concludes: [{MustStop: [web, move]}]
  silent:
    - changed: {Placed: {node: n1}}
    - changed: {Placed: {node: ""}}
    - changed: {Placed: {role: STOPPED}}
    - changed: {RunsOn: {node: n2}}

"A failed resource that stays where it is must be stopped to recover":
  fires:
    given: [{Failed: [web, n1, true]}]
    concludes: [{MustStop: [web, failure]}]
  silent:
    - changed: {Failed: {mustStop: false}}

"A resource that needs fencing and is active on two nodes is stopped on all of them":
  fires:
    given: [{Resource: web}, {Requires: [web, fencing]}, {MultiplyActive: web}]
    concludes: [{MustStop: [web, being multiply active]}]
  silent:
    - changed: {Resource: {options: {multiple-active: block}}}
    - changed: {Resource: {options: {multiple-active: stop_only}}}
    - changed: {Resource: {kind: GROUP}}
    - changed: {Requires: {requirement: quorum}}
    - changed: {MultiplyActive: other}
    - with: {UnfinishedMigration: [web, n1, n2]}

"A resource that is active on two clean nodes is stopped on all of them":
  fires:
    given:
      - Resource: web
      - ActiveOnCleanNode: [web, n1, 0]
      - ActiveOnCleanNode: [web, n2, 1]
    concludes:
      - MustStop: [web, being multiply active]
  silent:
    - changed: {Resource: {options: {multiple-active: block}}}
    - changed: {Resource: {options: {multiple-active: stop_only}}}
    - changed: {Resource: {kind: GROUP}}
    - with: {UnfinishedMigration: [web, n1, n2]}

"With multiple-active stop_unexpected, the instance on the node it is placed on keeps running":
  fires:
    given: [{Resource: {id: web, options: {multiple-active: stop_unexpected}}}, {MultiplyActive: web}]
    concludes: [{StopUnexpected: web}]
  silent:
    - changed: {Resource: {options: {multiple-active: stop_start}}}
    - changed: {Resource: {kind: GROUP}}
    - changed: {MultiplyActive: other}
    - with: {UnfinishedMigration: [web, n1, n2]}

"A failure with on-fail restart has the resource stopped where it failed":
  fires:
    given: [{HistorySummary: {resource: web, node: n1, role: STARTED, failureResponse: RESTART}}]
    concludes: [{RecoveryTask: [web, n1, stop]}]
  silent:
    - changed: {HistorySummary: {role: STOPPED}}
    - changed: {HistorySummary: {failureResponse: BAN}}
    - with: {FailuresMaskedByNodeFailure: [n1, -1]}

"A failure with on-fail demote has the resource demoted where it failed":
  fires:
    given: [{HistorySummary: {resource: db, node: n1, failureResponse: DEMOTE}}]
    concludes: [{RecoveryTask: [db, n1, demote]}]
  silent:
    - changed: {HistorySummary: {failureResponse: RESTART}}
    - with: {FailuresMaskedByNodeFailure: [n1, -1]}
