"A connection runs on no remote or guest node":
  fires:
    given: [{Resource: {id: far, remoteConnection: true}}, {Node: {id: other, kind: REMOTE}}]
    concludes: [{Ban: [far, other, connections needing a member of the cluster]}]
  silent:
    - changed: {Resource: {remoteConnection: false}}
    - changed: {Node: {kind: MEMBER}}

"A fencing device runs on no remote or guest node":
  fires:
    given: [{Resource: {id: ipmi, standard: stonith}}, {Node: {id: far, kind: REMOTE}}]
    concludes: [{Ban: [ipmi, far, fence devices needing a member of the cluster]}]
  silent:
    - changed: {Resource: {standard: ocf}}
    - changed: {Node: {kind: MEMBER}}

"A resource that hosts a guest node runs on no remote or guest node":
  fires:
    given: [{RemoteConnection: [vm, vm]}, {RunsInside: [vm, machine]}, {Node: {id: far, kind: REMOTE}}]
    concludes: [{Ban: [machine, far, guest nodes not being nested]}]
  silent:
    - with: {BundleReplica: {bundle: box, container: machine, connection: vm}}
    - changed: {Node: {kind: MEMBER}}

"No resource waits again for a node whose daemon did not connect in time":
  fires:
    given: [{ConnectionTimedOut: vm}, {Resource: web}]
    concludes: [{Ban: [web, vm, its daemon not having connected in time]}]
  silent:
    - without: ConnectionTimedOut
    - changed: {Resource: {parent: stack}}

"A resource inside a connection runs on the node that the connection leads to":
  fires:
    given: [{RunsInside: [web, far]}, {Resource: web}, {RemoteConnection: [far, far]}, {Node: n1}]
    concludes: [{Ban: [web, n1, belonging on another node]}]
  silent:
    - changed: {Node: far}
    - changed: {Resource: {remoteConnection: true}}

"A resource inside the one that hosts a guest node runs on that guest node":
  fires:
    given: [{RunsInside: [web, machine]}, {Resource: web}, {RunsInside: [vm, machine]}, {RemoteConnection: [vm, vm]}, {Node: n1}]
    concludes: [{Ban: [web, n1, belonging on another node]}]
  silent:
    - changed: {Node: vm}
    - changed: {Resource: {remoteConnection: true}}

"The connection to a bundle's container prefers the node of the container":
  fires:
    given: [{BundleReplica: {bundle: box, container: box-podman-0, connection: box-0}}]
    concludes:
      - Colocation:
          id: "#resource-with-container"
          dependent: box-0
          primary: box-podman-0
          nodeAttribute: "#uname"
          score: 10000
          influence: true
          pull: 10000
          primaryMakesWay: true
  silent:
    - changed: {BundleReplica: {connection: ""}}
    - with: {ManagementSuspended: [box-0, false]}

"The connection to a guest node runs on the node of the resource that hosts it":
  fires:
    given: [{RunsInside: [vm, machine]}, {RemoteConnection: [vm, vm]}]
    concludes:
      - Colocation:
          id: "#resource-with-container"
          dependent: vm
          primary: machine
          nodeAttribute: "#uname"
          score: INFINITY
          influence: true
          pull: INFINITY
          primaryMakesWay: true
          dependentNeedsPrimary: true
  silent:
    - changed: {RemoteConnection: [far, far]}
    - with: {BundleReplica: {bundle: box, container: machine, connection: vm}}
    - with: {ManagementSuspended: [vm, false]}

"A resource inside another one runs on the same node":
  fires:
    given: [{RunsInside: [web, machine]}, {Resource: web}]
    concludes:
      - Colocation:
          id: "#resource-with-container"
          dependent: web
          primary: machine
          nodeAttribute: "#uname"
          score: INFINITY
          influence: true
          pull: INFINITY
          primaryMakesWay: true
          dependentNeedsPrimary: true
  silent:
    - changed: {Resource: {remoteConnection: true}}
    - with: {RemoteConnection: [machine, machine]}
    - with: {ManagementSuspended: [web, false]}

"The address of a bundle's container is on the node of the container":
  fires:
    given: [{BundleReplica: {bundle: box, container: box-podman-0, address: box-ip}}]
    concludes:
      - Colocation:
          id: "#ip-with-container"
          dependent: box-ip
          primary: box-podman-0
          nodeAttribute: "#uname"
          score: INFINITY
          influence: true
          pull: INFINITY
          primaryMakesWay: true
          dependentNeedsPrimary: true
  silent:
    - changed: {BundleReplica: {address: ""}}

"With container-attribute-target host, a resource uses the node attributes of a guest node's host":
  fires:
    given:
      - Resource: {id: web, options: {container-attribute-target: host}}
    concludes:
      - UsesHostAttributes: web
  silent:
    - changed: {Resource: {options: {}}}
    - changed: {Resource: {options: {container-attribute-target: guest}}}

"A connection avoids a member on which it failed to start or to arrive":
  fires:
    given:
      - RemoteConnection: [far, far]
      - Node: {id: far, kind: REMOTE}
      - FailureResponse: [{resource: far, node: n1, operation: migrate_from, rc: 1}, RESTART]
    concludes: [{AvoidsNode: [far, n1, a failed attempt to connect]}]
  silent:
    - changed: {Node: {kind: GUEST}}
    - with: {Active: [far, n1, STARTED]}
    - changed: {FailureResponse: {onFail: IGNORE}}

"Each member has one attempt to start the connection to an unclean remote node":
  fires:
    given:
      - RevocableFencing: far
      - RemoteConnection: [far, far]
      - FailureResponse: [{resource: far, node: n1, operation: start, rc: 1}, RESTART]
    concludes: [{Ban: [far, n1, a failed attempt to connect]}]
  silent:
    - changed: {FailureResponse: {onFail: IGNORE}}
