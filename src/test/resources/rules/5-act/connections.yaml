"A connection is beyond recovery if it is placed nowhere, and it or its host has failed":
  fires:
    given:
      - RemoteConnection: [vm, vm, 60000]
      - Node: {id: vm, kind: REMOTE}
      - Placed: [vm, "", STOPPED]
      - Failed: vm
    concludes: [{RemoteConnectionState: [vm, vm, FAILED]}]
  silent:
    - changed: {Placed: {node: n1}}
    - with: {Unmanaged: vm}
    - with: {RemoteNodeReported: {node: vm, fenced: true}}

"A connection is made for the first time if it is placed and not active":
  fires:
    given:
      - RemoteConnection: [vm, vm]
      - Node: {id: vm, kind: REMOTE}
      - Placed: [vm, n1]
    concludes: [{RemoteConnectionState: [vm, vm, UNKNOWN]}]
  silent:
    - with: {Active: [vm, n1]}

"A connection is made again if it is placed, and it was interrupted or its host is lost":
  fires:
    given:
      - RemoteConnection: [vm, vm]
      - Node: {id: vm, kind: REMOTE}
      - Placed: [vm, n2]
      - Active: [vm, n1]
      - Unclean: n1
    concludes: [{RemoteConnectionState: [vm, vm, RECONNECTING]}]
  silent:
    - changed: {Unclean: {node: n2}}
