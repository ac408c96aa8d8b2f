"A suspect node is unclean":
  fires:
    given: [{Suspected: [n1, fencing was requested, true]}]
    concludes: [{Unclean: [n1, fencing was requested, 0, true]}]
  silent:
    - without: Suspected

"With startup fencing, a node that never reported is unclean":
  fires:
    given:
      - ClusterOption: [startup-fencing, true]
      - ClusterOption: [fencing-enabled, true]
      - Node: n1
      - NeverReported: n1
    concludes:
      - Unclean: [n1, node is unclean, 1000000, false]
  silent:
    - changed: {ClusterOption: [startup-fencing, false]}
    - changed: {ClusterOption: [fencing-enabled, false]}
    - changed: {Node: {kind: REMOTE}}
    - changed: {NeverReported: n2}

"A failure with on-fail fence makes the node unclean":
  fires:
    given: [{HistorySummary: {resource: web, node: n1, failureResponse: FENCE, historyPosition: 2}}, {Node: n1}]
    concludes: [{Unclean: [n1, web failed there, 1, false, 2]}]
  silent:
    - changed: {HistorySummary: {failureResponse: STANDBY}}
    - changed: {Node: {kind: GUEST}}
    - with: {FailuresMaskedByNodeFailure: [n1, -1]}

"A node that is offline while a managed resource is thought to be active there is unclean":
  fires:
    given:
      - ClusterOption: [fencing-enabled, true]
      - HistorySummary: {resource: web, node: n1, role: STARTED, historyPosition: 2}
      - Node: n1
    concludes:
      - Unclean: [n1, web is thought to be active there, 1, false, 2]
  silent:
    - changed: {ClusterOption: [fencing-enabled, false]}
    - changed: {HistorySummary: {role: STOPPED}}
    - changed: {Node: {kind: REMOTE}}
    - with: {Online: n1}
    - with: {Suspected: n1}
    - with: {InMaintenance: n1}
    - with: {CausesNoFencing: web}

"A node that is offline before it has stopped what a live migration left there is unclean":
  fires:
    given: [{ClusterOption: [fencing-enabled, true]}, {UnconditionalStop: [vm, n1, true]}, {Node: n1}]
    concludes: [{Unclean: [n1, vm was not stopped there after its live migration, 1000000, false]}]
  silent:
    - changed: {ClusterOption: [fencing-enabled, false]}
    - changed: {UnconditionalStop: {afterMigration: false}}
    - changed: {Node: {kind: REMOTE}}
    - with: {Online: n1}
    - with: {Suspected: n1}
    - with: {InMaintenance: n1}
    - with: {CausesNoFencing: vm}

"With no-quorum-policy fence, every member that is left is unclean":
  fires:
    given: [{QuorumPolicy: fence}, {Node: n1}, {Online: n1}]
    concludes: [{Unclean: [n1, cluster does not have quorum, 0, false]}]
  silent:
    - changed: {QuorumPolicy: stop}
    - changed: {Node: {kind: REMOTE}}
    - changed: {Online: n2}
    - with: {Suspected: n1}

"A node is unclean while an operator's request to fence it is pending":
  fires:
    given:
      - ClusterOption: [fencing-enabled, "true"]
      - NodeAttribute: [far, "#fencing-requested-by", ann]
      - Node: {id: far, kind: REMOTE}
    concludes: [{Unclean: [far, fencing was requested by ann, 0, false]}]
  silent:
    - changed: {NodeAttribute: [far, owner, ann]}
    - changed: {Node: {kind: GUEST}}
    - changed: {ClusterOption: [fencing-enabled, "false"]}
