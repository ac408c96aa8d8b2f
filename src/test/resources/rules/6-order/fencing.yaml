"A resource that needs fencing starts only when every node that is to be fenced has been":
  fires:
    given: [{Fence: n1}, {Requires: [web, fencing]}]
    concludes: [{StartsAfterFencing: [web, n1, false]}]
  silent:
    - changed: {Requires: {requirement: quorum}}
    - with: {ExemptFromOrdering: web}

"A resource that needs quorum starts only after the fencing of a node where its state is unknown":
  fires:
    given: [{Fence: vm}, {Requires: [device, quorum]}, {StateUnknown: {resource: device, node: vm, forAllInstances: true}}]
    concludes: [{StartsAfterFencing: [device, vm, true]}]
  silent:
    - changed: {Requires: {requirement: fencing}}
    - with: {ExemptFromOrdering: device}
    - changed: {StateUnknown: {node: n1}}
    - changed: {StateUnknown: {resource: other}}
    - with: [{RemoteConnection: [vm, vm]}, {BundleReplica: {connection: vm}}]
    - with: [{RemoteConnection: [vm, vm]}, {Resource: {id: vm, removed: true}}]
    - with: [{StateUnknown: {resource: device, node: vm, forAllInstances: false}}, {Resource: {id: device, parent: all, outermost: all}}]

"Fencing a node stops whatever ran there":
  fires:
    given: [{Fence: n1}, {Resource: web}, {Active: [web, n1, STARTED]}, {Requires: [web, fencing]}]
    concludes: [{StoppedByFencing: [web, n1, true]}]
  silent:
    - changed: {Resource: {kind: GROUP}}
    - changed: {Active: {node: n2}}
    - changed: {Requires: {requirement: quorum}}
    - with: {ExemptFromOrdering: web}

"Fencing a node stops every resource that was left running there, whatever it requires":
  fires:
    given: [{Fence: n1}, {LeftWithRunningServices: n1}, {Resource: web}, {Active: [web, n1, STARTED]}]
    concludes: [{StoppedByFencing: [web, n1, true]}]
  silent:
    - changed: {Resource: {kind: GROUP}}
    - changed: {Active: {node: n2}}
    - changed: {LeftWithRunningServices: n2}
    - with: {ExemptFromOrdering: web}

"A resource that requires no fencing counts as stopped even before its node has been fenced":
  fires:
    given: [{Fence: n1}, {Resource: web}, {Active: [web, n1, STARTED]}, {Requires: [web, quorum]}]
    concludes: [{StoppedByFencing: [web, n1, false]}]
  silent:
    - changed: {Resource: {kind: GROUP}}
    - changed: {Active: {node: n2}}
    - changed: {Requires: {requirement: fencing}}
    - with: {ExemptFromOrdering: web}
    - with: {LeftWithRunningServices: n1}

"The resources of a guest node have stopped once the guest node is down, whatever they require":
  fires:
    given: [{Fence: vm}, {Node: {id: vm, kind: GUEST}}, {Resource: web}, {Active: [web, vm, STARTED]}, {Requires: [web, quorum]}]
    concludes: [{StoppedByFencing: [web, vm, true]}]
  silent:
    - changed: {Node: {kind: REMOTE}}
    - changed: {Requires: [web, fencing]}
    - with: {ExemptFromOrdering: web}

"The fail count of a connection with a reconnect interval is reset only after its node has been fenced":
  fires:
    given: [{Fence: far}, {RemoteConnection: [far, far, 60000]}]
    concludes: [{ClearFailCountAfterFencing: [far, far]}]
  silent:
    - changed: {Fence: n1}
    - changed: {RemoteConnection: [far, far, 0]}
