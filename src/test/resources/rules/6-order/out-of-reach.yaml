"No action can run on a node that is offline, unless the cluster connects to it":
  fires:
    given: [{Node: n1}]
    concludes: [{Unreachable: n1}]
  silent:
    - with: {Online: n1}
    - with: {ConnectionPlaced: n1}

"No action can run on an offline remote or guest node whose connection cannot start":
  fires:
    given:
      - RemoteConnection: [vm, vm]
      - Unavailable: [vm, STARTED]
    concludes: [{Unreachable: vm}]
  silent:
    - with: {Online: vm}

"A resource is out of reach on a node that can be neither reached nor fenced":
  fires:
    given:
      - Unreachable: n1
      - Active: [web, n1, STARTED]
    concludes: [{OutOfReach: [web, n1]}]
  silent:
    - with: {Fence: n1}

"A guest node cannot be fenced while the resource that hosts it cannot be stopped":
  fires:
    given:
      - Fence: vm
      - RemoteConnection: [vm, vm]
      - RunsInside: [vm, machine]
      - Active: [machine, n1]
      - MayNotStop: [machine, STARTED]
    concludes: [{FencingBlocked: vm}]
  silent:
    - with: {Fence: n1}
