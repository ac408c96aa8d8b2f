"A connection that was on an unclean node and is placed nowhere has failed":
  fires:
    given: [{RemoteConnection: [far, far]}, {Node: {id: far, kind: REMOTE}}, {Active: [far, n1, STARTED]}, {Unclean: n1}]
    concludes: [{RemoteConnectionState: [far, far, FAILED]}]
  silent:
    - changed: {Unclean: n2}
    - with: {ConnectionPlaced: far}
    - with: {WorkerSession: [far, CONNECTED]}
    - changed: {Node: {kind: GUEST}}

"A connection that is placed nowhere and did not fail is stopped":
  fires:
    given: [{RemoteConnection: [far, far]}, {Node: {id: far, kind: REMOTE}}]
    concludes: [{RemoteConnectionState: [far, far, STOPPED]}]
  silent:
    - with: {Failed: [far, n1]}
    - with: {ConnectionPlaced: far}

"A failed connection with a reconnect interval is in an unknown state once its node has been fenced":
  fires:
    given:
      - RemoteConnection: [far, far, 60000]
      - Node: {id: far, kind: REMOTE}
      - Failed: [far, n1]
      - RemoteNodeReported: [far, true]
    concludes:
      - RemoteConnectionState: [far, far, UNKNOWN]
  silent:
    - changed: {RemoteConnection: [far, far, 0]}
    - changed: {RemoteNodeReported: [far, false]}
    - with: {ShutdownRequested: far}
    - with: {ConnectionPlaced: far}

"Any other failed connection that is placed nowhere has failed for good":
  fires:
    given: [{RemoteConnection: [far, far]}, {Node: {id: far, kind: REMOTE}}, {Failed: [far, n1]}]
    concludes: [{RemoteConnectionState: [far, far, FAILED]}]
  silent:
    - changed: {Failed: [other, n1]}
    - with: {ConnectionPlaced: far}

"A connection that is down and placed on a node is in an unknown state":
  fires:
    given: [{RemoteConnection: [far, far]}, {Node: {id: far, kind: REMOTE}}, {ConnectionPlaced: far}]
    concludes: [{RemoteConnectionState: [far, far, UNKNOWN]}]
  silent:
    - with: {Active: [far, n1, STARTED]}
    - without: ConnectionPlaced

"A connection whose host is lost reconnects from another node":
  fires:
    given:
      - RemoteConnection: [far, far]
      - Node: {id: far, kind: REMOTE}
      - ConnectionPlaced: far
      - Active: [far, n1, STARTED]
    concludes:
      - RemoteConnectionState: [far, far, RECONNECTING]
  silent:
    - with: {Online: n1}
    - without: ConnectionPlaced

"A connection that is being migrated live is used again only after the migration":
  fires:
    given:
      - RemoteConnection: [far, far]
      - Node: {id: far, kind: REMOTE}
      - ConnectionPlaced: far
      - UnfinishedMigration: [far, n1, n2]
      - Active: [far, n2, STARTED]
    concludes:
      - RemoteConnectionState: [far, far, RECONNECTING]
  silent:
    - changed: {Node: {kind: GUEST}}
    - changed: {Active: [far, n1, STARTED]}
    - without: UnfinishedMigration

"A connection that is up on an online, clean host and placed on a node is alive":
  fires:
    given:
      - RemoteConnection: [far, far]
      - Node: {id: far, kind: REMOTE}
      - ConnectionPlaced: far
      - Active: [far, n1, STARTED, 5]
      - Online: n1
    concludes:
      - RemoteConnectionState: [far, far, ALIVE]
  silent:
    - with: {Unclean: n1}
    - with: {Active: [far, n2, STARTED, 4]}
    - with: [{UnfinishedMigration: [far, n1, n2]}, {Active: [far, n2, STARTED, 6]}]
    - without: Online
