"A remote or guest node that is not leaving, in standby or in maintenance can be given resources once connected":
  fires:
    given: [{RemoteConnection: [far, far]}]
    concludes: [{UsableWhenConnected: far}]
  silent:
    - with: {ShutdownRequested: far}
    - with: {Standby: far}
    - with: {InMaintenance: far}
    - with: {Unclean: far}

"A connection stays stopped until the daemon of its node is back, unless the node is a guest that may be booting":
  fires:
    given: [{RemoteConnection: [far, far]}, {WorkerSession: [far, ABSENT]}, {Node: {id: far, kind: REMOTE}}]
    concludes: [{RoleLimit: [far, STOPPED, the daemon of its node is not connected]}]
  silent:
    - changed: {WorkerSession: [far, READY]}
    - changed: {Node: {kind: GUEST}}
