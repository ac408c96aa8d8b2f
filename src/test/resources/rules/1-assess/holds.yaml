"The state of an unmanaged resource is accepted as it is found":
  fires:
    given:
      - Unmanaged: ["web:0", web]
    concludes:
      - AcceptedAsFound: ["web:0", web]
  silent:
    - without: Unmanaged

"A remote or guest node is in maintenance while the cluster does not manage its connection":
  fires:
    given: [{RemoteConnection: [far, far]}, {RemoteNodeReported: far}, {ManagementSuspended: far}]
    concludes: [{InMaintenance: far}]
  silent:
    - without: RemoteNodeReported
    - changed: {ManagementSuspended: web}

"With loss-policy fence, a resource is stopped if the machine of its guest node may not be restarted":
  fires:
    given:
      - LacksTicket: {resource: web, policy: fence, revoked: true}
      - Active: [web, vm, STARTED]
      - RemoteConnection: [vm, vm]
      - RunsInside: [vm, machine]
      - ManagementSuspended: machine
    concludes:
      - StopsInsteadOfFencing: [web, vm]
  silent:
    - changed: {LacksTicket: {policy: stop}}
    - changed: {ManagementSuspended: other}
