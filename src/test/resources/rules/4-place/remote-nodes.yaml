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

"The connection to a node that shuts down is stopped":
  fires:
    given: [{ShutdownRequested: far}, {RemoteConnection: [link, far]}]
    concludes: [{RoleLimit: [link, STOPPED, its node is shutting down]}]
  silent:
    - changed: {ShutdownRequested: {node: n1}}

"A lost connection waits for its reconnect interval before any member tries it again":
  fires:
    given:
      - RemoteConnection: [far, far, 60000]
      - HistorySummary: {resource: far, node: n1, failureResponse: RESET_REMOTE}
    concludes: [{RoleLimit: [far, STOPPED, its reconnect_interval has not passed]}]
  silent:
    - changed: {RemoteConnection: {reconnectMs: 0}}
    - changed: {HistorySummary: {failureResponse: RESTART}}
    - with: {FailuresMaskedByNodeFailure: [n1, -1]}
