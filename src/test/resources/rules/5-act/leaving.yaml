"An online node that asked to leave is shut down, unless it is fenced":
  fires:
    given: [{ShutdownRequested: n1}, {Node: n1}, {Online: n1}]
    concludes: [{ShutDownNode: n1}]
  silent:
    - changed: {Node: {kind: REMOTE}}
    - changed: {Online: n2}
    - with: {Fence: n1}

"A resource that the cluster does not manage keeps running when its node is shut down":
  fires:
    given: [{ShutDownNode: n1}, {Active: [web, n1, STARTED]}, {Resource: web}, {ManagementSuspended: [web, true]}]
    concludes: [{LeftRunningAtShutdown: [web, n1]}]
  silent:
    - changed: {ShutDownNode: n2}
    - changed: {ManagementSuspended: {resource: db}}
    - changed: {Resource: {standard: stonith}}
    - changed: {Resource: {remoteConnection: true}}

"The history of a removed resource is deleted on every node that accepts it":
  fires:
    given: [{Resource: {id: web, removed: true}}, {HistorySummary: {resource: web, node: n1, removed: true}}, {AcceptsHistoryDeletion: n1}]
    concludes: [{DeleteHistoryOnNode: [web, n1]}]
  silent:
    - changed: {Resource: {removed: false}}
    - changed: {Resource: {kind: GROUP}}
    - changed: {Resource: {anonymous: true}}
    - changed: {HistorySummary: {removed: false}}
    - changed: {AcceptsHistoryDeletion: n2}
    - with: {Failed: web}
    - with: {LostWithGuestNode: [web, vm]}
    - with: {RecoverForGuestNode: [web, vm]}

"A node accepts the deletion of histories while it is usable or in maintenance":
  fires:
    given: [{Online: n1}]
    concludes: [{AcceptsHistoryDeletion: n1}]
  silent:
    - with: {ShutdownRequested: n1}
    - with: {Unclean: n1}
    - with: {Standby: n1}

"The fail count of a removed resource is reset on every online node":
  fires:
    given:
      - Resource: {id: web, removed: true}
      - ClusterOption: [stop-removed-resources, true]
      - CurrentFailCount: [web, n1, 1]
      - Online: n1
    concludes:
      - ClearFailCount: [web, n1, it is removed]
  silent:
    - changed: {Resource: {removed: false}}
    - changed: {Resource: {parent: site}}
    - changed: {Resource: {kind: GROUP}}
    - changed: {ClusterOption: [stop-removed-resources, false]}
    - changed: {CurrentFailCount: {resource: other}}
    - changed: {Online: n2}

"A remote or guest node that asked to leave is shut down although the cluster does not manage its connection":
  fires:
    given:
      - WorkerSession: [far, CONNECTED]
      - NodeAttribute: [far, shutdown, "1767225600"]
      - RemoteConnection: [far, far]
      - ManagementSuspended: far
    concludes: [{ShutDownNode: far}]
  silent:
    - changed: {WorkerSession: [far, LOST]}
    - with: {Fence: far}
