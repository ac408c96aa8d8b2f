"In maintenance-mode, people may start and stop services on every node":
  fires:
    given: [{ClusterOption: [maintenance-mode, true]}, {Node: n1}]
    concludes: [{UnmanagedNode: n1}]
  silent:
    - changed: {ClusterOption: [maintenance-mode, false]}

"People may start and stop services on a node in maintenance":
  fires:
    given: [{InMaintenance: n1}]
    concludes: [{UnmanagedNode: n1}]
  silent:
    - without: InMaintenance

"People may start and stop a resource of a node in maintenance on every other node too":
  fires:
    given:
      - ClusterOption: [maintenance-mode, false]
      - InMaintenance: n1
      - Active: {resource: "web:0", node: n1}
      - Resource: {id: "web:0", baseName: web}
    concludes: [{ManuallyOperatedResource: web}]
  silent:
    - changed: {ClusterOption: [maintenance-mode, true]}
    - changed: {Active: {node: n2}}

"A resource that people may have started is probed again where it is not known to run":
  fires:
    given: [{MayHaveChangedManually: [web, n1]}]
    concludes: [{ProbeAgain: [web, n1]}]
  silent:
    - without: MayHaveChangedManually
    - with: {Active: [web, n1, STARTED, 0]}

"A resource that people may have stopped and that has no monitor is probed again where it runs":
  fires:
    given: [{MayHaveChangedManually: [web, n1]}, {Active: [web, n1, STARTED, 0]}]
    concludes: [{ProbeAgain: [web, n1]}]
  silent:
    - without: MayHaveChangedManually
    - with: {Operation: {resource: web, name: monitor, intervalMs: 10000}}

"Where people may start services, a node is probed even without startup probes":
  fires:
    given: [{ClusterOption: [enable-startup-probes, false]}, {UnmanagedNode: n1}, {Online: n1}]
    concludes: [{NodeToProbe: n1}]
  silent:
    - without: UnmanagedNode
    - without: Online
    - with: {Unclean: n1}
