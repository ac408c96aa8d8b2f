"A remote node is online while its connection is up":
  fires:
    given: [{RemoteConnection: [far, far]}, {Node: {id: far, kind: REMOTE}}, {Active: [far, n1, STARTED]}]
    concludes: [{Online: far}]
  silent:
    - changed: {Node: {kind: GUEST}}
    - changed: {Active: [web, n1]}
    - with: {Failed: [far, n1]}

"A guest node is online while its connection and what it runs in are up on an online host":
  fires:
    given:
      - RemoteConnection: [vm, vm]
      - Node: {id: vm, kind: GUEST}
      - RunsInside: [vm, machine]
      - Active: [vm, n1, STARTED]
      - Active: [machine, n1, STARTED, 1]
      - Online: n1
    concludes:
      - Online: vm
  silent:
    - changed: {Node: {kind: REMOTE}}
    - changed: {RunsInside: [vm, other]}
    - with: {Failed: [vm, n1]}
    - with: {Failed: [machine, n1]}
    - without: Online

"The history of a remote or guest node is used while its connection is up":
  fires:
    given: [{RemoteConnection: [far, far]}, {Active: [far, n1, STARTED]}]
    concludes: [{TrustedHistory: far}]
  silent:
    - changed: {Active: [web, n1]}

"A remote or guest node that asked to leave is shutting down":
  fires:
    given: [{RemoteConnection: [far, far]}, {NodeAttribute: [far, shutdown, "5"]}]
    concludes: [{ShutdownRequested: far}]
  silent:
    - changed: {NodeAttribute: [far, shutdown, "0"]}
    - changed: {NodeAttribute: [n1, shutdown, "5"]}

"A remote or guest node whose connection is to be stopped is shutting down":
  fires:
    given:
      - RemoteConnection: [far, far]
      - Active: [far, n1, STARTED]
      - TargetRole: [far, STOPPED]
    concludes:
      - ShutdownRequested: far
  silent:
    - changed: {TargetRole: {role: STARTED}}
    - changed: {Active: [web, n1]}

"A remote or guest node whose connection was removed is shutting down":
  fires:
    given: [{RemoteConnection: [far, far]}, {Resource: {id: far, removed: true}}]
    concludes: [{ShutdownRequested: far}]
  silent:
    - changed: {Resource: {removed: false}}
