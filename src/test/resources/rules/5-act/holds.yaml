"A resource that the cluster does not manage is not stopped, reloaded or migrated":
  fires:
    given:
      - ManagementSuspended: web
    concludes:
      - NotOperated: web
  silent:
    - without: ManagementSuspended

"A resource that is blocked or in maintenance gets no recurring operations":
  fires:
    given:
      - ManagementSuspended: [web, true]
    concludes:
      - GetsNoMonitors: web
  silent:
    - changed: {ManagementSuspended: {byMaintenance: false}}

"No operation of a resource in maintenance recurs":
  fires:
    given:
      - ManagementSuspended: [web, true]
      - RecordedResult: &ofResource {resource: web, node: n1, operation: monitor, intervalMs: 10000}
      - RunningOperation: [web, *ofResource]
    concludes: [{CancelRecordedOperation: [web, *ofResource, its resource is in maintenance]}]
  silent:
    - changed: {ManagementSuspended: {byMaintenance: false}}
    - changed: {ManagementSuspended: {resource: db}}

"A resource that the cluster does not manage keeps running when its node is shut down":
  fires:
    given: [{ShutDownNode: n1}, {Active: [web, n1, STARTED]}, {Resource: web}, {ManagementSuspended: [web, true]}]
    concludes: [{LeftRunningAtShutdown: [web, n1]}]
  silent:
    - changed: {ShutDownNode: n2}
    - changed: {ManagementSuspended: {resource: db}}
    - changed: {Resource: {standard: stonith}}
    - changed: {Resource: {remoteConnection: true}}

"People may start and stop an unmanaged resource on every node":
  fires:
    given: [{ClusterOption: [maintenance-mode, false]}, {Unmanaged: ["web:0", web, false]}, {Resource: {id: "web:0"}}]
    concludes: [{ManuallyOperatedResource: web}]
  silent:
    - changed: {ClusterOption: [maintenance-mode, true]}
    - changed: {Resource: {kind: GROUP}}
