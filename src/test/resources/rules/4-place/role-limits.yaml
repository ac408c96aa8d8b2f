"With target-role stopped, a resource stays stopped":
  fires:
    given: [{TargetRole: [web, STOPPED]}, {Resource: {id: web}}]
    concludes: [{RoleLimit: [web, STOPPED, target-role=Stopped]}]
  silent:
    - changed: {TargetRole: {role: STARTED}}
    - changed: {Resource: {kind: GROUP}}

"With target-role unpromoted, no instance is promoted":
  fires:
    given: [{TargetRole: ["db:0", UNPROMOTED]}, {Resource: {id: "db:0", promotable: true}}]
    concludes: [{RoleLimit: ["db:0", UNPROMOTED, target-role=Unpromoted]}]
  silent:
    - changed: {TargetRole: {role: PROMOTED}}
    - changed: {Resource: {promotable: false}}
    - changed: {Resource: {kind: GROUP}}

"A resource that has failed with on-fail stop starts nowhere until the failure is cleaned up or expires":
  fires:
    given:
      - HistorySummary: {resource: web, node: n1, role: STOPPED, failureResponse: STOP}
    concludes: [{RoleLimit: [web, STOPPED, a failure with on-fail stop]}]
  silent:
    - changed: {HistorySummary: {failureResponse: RESTART}}
    - with: {Resource: {id: web, anonymous: true}}
    - with: {FailuresMaskedByNodeFailure: [n1, -1]}

"An instance whose promotion has failed leaves the role to others until it has recovered":
  fires:
    given:
      - FailureResponse: [{historyId: db@n1, resource: db, operation: promote, rc: 1}, RESTART]
      - HistorySummary: {resource: "db:0", node: n1, historyId: db@n1, role: PROMOTED, failureResponse: RESTART}
    concludes: [{RoleLimit: ["db:0", UNPROMOTED, a failed promotion]}]
  silent:
    - changed: {FailureResponse: {onFail: IGNORE}}
    - changed: {FailureResponse: [{historyId: db@n1, resource: db, operation: monitor, rc: 1}]}
    - changed: {HistorySummary: {failureResponse: IGNORE}}
    - changed: {HistorySummary: {role: STOPPED}}

"Without quorum, no-quorum-policy demote leaves no instance promoted":
  fires:
    given: [{QuorumPolicy: demote}, {Resource: {id: "db:0", promotable: true}}]
    concludes: [{RoleLimit: ["db:0", UNPROMOTED, no quorum]}]
  silent:
    - changed: {QuorumPolicy: {policy: freeze}}
    - changed: {Resource: {promotable: false}}

"A signer that has detected another signer is neither started nor promoted until a cleanup":
  fires:
    given: [{OtherSignerDetected: [signer, n1]}, {Resource: signer}]
    concludes: [{RoleLimit: [signer, STOPPED, the detection of another signer]}]
  silent:
    - changed: {OtherSignerDetected: {resource: other}}

"Without quorum, no-quorum-policy freeze lets no resource gain a role":
  fires:
    given: [{QuorumPolicy: freeze}, {Resource: web}]
    concludes: [{Frozen: web}]
  silent:
    - changed: {QuorumPolicy: stop}
    - changed: {Resource: {kind: GROUP}}
