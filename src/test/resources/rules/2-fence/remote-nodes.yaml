"With startup fencing, a remote node that never reported is unclean":
  fires:
    given:
      - ClusterOption: [startup-fencing, true]
      - ClusterOption: [fencing-enabled, true]
      - RemoteConnection: [far, far]
      - Node: {id: far, kind: REMOTE}
    concludes:
      - Unclean: [far, node is unclean, 1000000]
  silent:
    - with: {RemoteNodeReported: far}
    - changed: {Node: {kind: GUEST}}

"The fencing of a remote node that never reported can be revoked, unless its managed connection failed":
  fires:
    given: [{RemoteConnection: [far, far]}, {Node: {id: far, kind: REMOTE}}]
    concludes: [{RevocableFencing: far}]
  silent:
    - changed: {Node: {kind: GUEST}}
    - with: {RemoteNodeReported: far}
    - with: {Failed: [far, n1]}

"A remote node that cannot be reached while a managed resource is thought to be active there is unclean":
  fires:
    given:
      - ClusterOption: [fencing-enabled, true]
      - HistorySummary: [web, far, web, STARTED]
      - Node: {id: far, kind: REMOTE}
      - RemoteConnection: [far, far]
    concludes:
      - Unclean:
          - far
          - web is active there (fencing will be revoked if remote connection can be re-established elsewhere)
          - 100000
      - RevocableFencing: far
  silent:
    - changed: {ClusterOption: [fencing-enabled, false]}
    - changed: {HistorySummary: [web, far, web, STOPPED]}
    - with: {Online: far}
    - with: {InMaintenance: far}
    - with: {CausesNoFencing: web}
    - with: {Failed: [far, n1]}

"A remote node whose connection failed while a managed resource is thought to be active there is unclean":
  fires:
    given:
      - ClusterOption: [fencing-enabled, true]
      - HistorySummary: [web, far, web, STARTED]
      - Node: {id: far, kind: REMOTE}
      - RemoteConnection: [far, far]
      - Failed: [far, n1]
    concludes:
      - Unclean: [far, web is thought to be active there, 100000]
  silent:
    - changed: {Failed: [other, n1]}
    - with: {FailedConnectionAttempt: [far, n1]}
    - with: {Online: far}
    - with: {CausesNoFencing: web}

"A remote node whose connection was lost is unclean unless it has been fenced since":
  fires:
    given:
      - ClusterOption: [fencing-enabled, true]
      - HistorySummary: [far, n1, far, STARTED, RESET_REMOTE]
      - RemoteConnection: [far, far]
      - Node: {id: far, kind: REMOTE}
    concludes:
      - Unclean: [far, remote connection is unrecoverable, 1]
  silent:
    - changed: {HistorySummary: [far, n1, far, STARTED, RESTART]}
    - with: {RemoteNodeReported: [far, true]}
    - with: {FailuresMaskedByNodeFailure: [n1, -1]}

"A remote node without a connection is unclean while a managed resource is thought to be active there":
  fires:
    given: [{ClusterOption: [fencing-enabled, true]}, {HistorySummary: [web, far, web, STARTED]}, {Node: {id: far, kind: REMOTE}}]
    concludes: [{Unclean: [far, web is thought to be active there, 100000]}]
  silent:
    - with: {RemoteConnection: [far, far]}
    - with: {CausesNoFencing: web}
    - changed: {Node: {kind: MEMBER}}

"A remote node whose daemon was lost while it was connected is unclean":
  fires:
    given: [{ClusterOption: [fencing-enabled, "true"]}, {WorkerSession: [far, LOST]}, {Node: {id: far, kind: REMOTE}}]
    concludes: [{Unclean: [far, its daemon does not answer, 0, false]}]
  silent:
    - changed: {WorkerSession: [far, ABSENT]}
    - changed: {Node: {kind: GUEST}}
    - changed: {ClusterOption: [fencing-enabled, "false"]}
