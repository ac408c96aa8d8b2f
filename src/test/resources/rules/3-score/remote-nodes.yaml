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
