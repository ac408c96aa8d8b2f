"A resource inside another one runs only while that one does, and restarts with it":
  fires:
    given: [{RunsInside: [vm, machine]}]
    concludes:
      - DependsOn: [vm, STARTED, machine, STARTED, false, true]
      - RestartsWith: [vm, STARTED, machine, STARTED, false]
  silent:
    - without: RunsInside

"An inner resource starts after the one that it runs in, and stops before it":
  fires:
    given: [{RunsInside: [vm, machine]}]
    concludes:
      - Precedes: [machine, start, vm, start, true, ""]
      - Precedes: [vm, stop, machine, stop, true, ""]
  silent:
    - without: RunsInside

"A resource on a remote or guest node runs only while the connection to the node does":
  fires:
    given:
      - RemoteConnection: [vm, vm]
      - Placed: [web, vm]
    concludes: [{DependsOn: [web, STARTED, vm, STARTED, false, true]}]
  silent:
    - changed: {Placed: {node: n1}}

"A resource on a guest node restarts with the resource that hosts the node":
  fires:
    given:
      - RemoteConnection: [vm, vm]
      - RunsInside: [vm, machine]
      - Active: [web, vm]
    concludes: [{RestartsWith: [web, STARTED, machine, STARTED, false]}]
  silent:
    - changed: {Active: {node: n1}}

"Nothing starts on a guest node whose host may be active on a node that is out of reach":
  fires:
    given:
      - OutOfReach: [machine, n1]
      - RunsInside: [vm, machine]
      - RemoteConnection: [vm, vm]
      - Placed: [web, vm]
    concludes: [{RoleBlocked: [web, STARTED, [IMPOSSIBLE_TASK, machine, stop]]}]
  silent:
    - changed: {Placed: {node: n2}}

"Resources are probed, started and monitored on a remote or guest node after its connection has started":
  fires:
    given: [{RemoteConnection: [vm, vm]}]
    concludes: [{ConnectionOrder: [vm, ARRIVING, vm, true]}]
  silent:
    - with: [{Online: vm}, {Unavailable: [vm, STARTED]}]
    - without: RemoteConnection

"Resources leave a guest node before its connection and the resource that hosts it stop":
  fires:
    given:
      - RemoteConnection: [vm, vm]
      - RunsInside: [vm, machine]
    concludes:
      - ConnectionOrder: [vm, LEAVING, vm, false]
      - ConnectionOrder: [vm, LEAVING, machine, false]
  silent:
    - with: {Fence: vm}

"A resource leaves its old node only after the connection to its new node has started":
  fires:
    given:
      - RemoteConnection: [vm, vm]
      - Placed: [web, vm]
      - RunsOn: [web, n1]
    concludes: [{Precedes: [vm, start, web, stop, false, ""]}]
  silent:
    - changed: {RunsOn: {node: vm}}

"Recurring operations on a remote or guest node start again with its connection":
  fires:
    given:
      - RemoteConnection: [vm, vm]
      - TakesRole: [vm, STARTED]
      - Placed: [web, vm]
    concludes: [{RestartRecurring: [web, vm]}]
  silent:
    - with: {MonitorNotRestarted: [web, vm]}
