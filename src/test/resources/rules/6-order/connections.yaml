"Stops on a remote node wait for the start that restores its connection":
  fires:
    given: [{RemoteConnection: [far, far]}, {Node: {id: far, kind: REMOTE}}, {TakesRole: [far, STARTED]}]
    concludes: [{ConnectionOrder: [far, LEAVING, far, true]}]
  silent:
    - with: {Online: far}
    - with: {Fence: far}
    - changed: {Node: {kind: GUEST}}

"Stops on a remote node wait for the end of a live migration that its connection has begun":
  fires:
    given: [{MovesLive: [far, n1, n2, true]}, {RemoteConnection: [far, far]}, {Node: {id: far, kind: REMOTE}}]
    concludes: [{ConnectionOrder: [far, LEAVING, far, true]}]
  silent:
    - changed: {MovesLive: {alreadyBegun: false}}
    - with: {Fence: far}

"The connection to a remote node stops or moves only after the stops that do not wait for it":
  fires:
    given: [{RemoteConnection: [far, far]}, {Node: {id: far, kind: REMOTE}}]
    concludes: [{ConnectionOrder: [far, LEAVING, far, false]}]
  silent:
    - with: {ConnectionOrder: [far, LEAVING, far, true]}
    - changed: {Node: {kind: GUEST}}

"No action can run on a remote node whose connection has lost its host and cannot start elsewhere":
  fires:
    given:
      - RemoteConnection: [far, far]
      - Node: {id: far, kind: REMOTE}
      - Active: [far, n1]
      - Unavailable: [far, STARTED]
    concludes: [{Unreachable: far}]
  silent:
    - with: {Online: n1}
    - with: {WorkerSession: [far, CONNECTED]}

"The stop of a guest's machine takes the place of probes on the guest node, so starts wait for it":
  fires:
    given:
      - RemoteConnection: [vm, vm]
      - RunsInside: [vm, machine]
      - Active: [machine, n1]
      - Placed: [machine, "", STOPPED]
    concludes: [{GuestNodeNotProbed: [vm, machine, true]}]
  silent:
    - changed: {Placed: [machine, n2, STARTED]}
    - with: {MayNotStop: [machine, STARTED]}
