"A remote or guest node that is not leaving, in standby or in maintenance can be given resources once connected":
  fires:
    given: [{RemoteConnection: [far, far]}]
    concludes: [{UsableWhenConnected: far}]
  silent:
    - with: {ShutdownRequested: far}
    - with: {Standby: far}
    - with: {InMaintenance: far}
    - with: {Unclean: far}

"The connection to a remote or guest node that asked to leave is stopped":
  fires:
    given: [{RemoteConnection: [far, far]}, {ShutdownRequested: far}]
    concludes: [{RoleLimit: [far, STOPPED, remote shutdown]}]
  silent:
    - changed: {ShutdownRequested: n1}
    - with: [{WorkerSession: [far, READY]}, {Node: {id: far, kind: REMOTE}}, {Active: [web, far]}]

"A lost connection to a remote node stays down until its reconnect interval has passed":
  fires:
    given: [{HistorySummary: [far, n1, far, STARTED, RESET_REMOTE]}, {RemoteConnection: [far, far, 60000]}]
    concludes: [{RoleLimit: [far, STOPPED, remote reset]}]
  silent:
    - changed: {RemoteConnection: [far, far, 0]}
    - changed: {HistorySummary: [far, n1, far, STARTED, RESTART]}

"A connection stays stopped until the daemon of its node is back, unless the node is a guest that may be booting":
  fires:
    given: [{RemoteConnection: [far, far]}, {WorkerSession: [far, ABSENT]}, {Node: {id: far, kind: REMOTE}}]
    concludes: [{RoleLimit: [far, STOPPED, the daemon of its node is not connected]}]
  silent:
    - changed: {WorkerSession: [far, READY]}
    - changed: {Node: {kind: GUEST}}
