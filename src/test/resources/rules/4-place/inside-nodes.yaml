"A resource inside a connection or a guest's machine runs only on the node that these provide":
  fires:
    given: [{RunsInside: [web, machine]}, {RunsInside: [vm, machine]}, {RemoteConnection: [vm, vm]}]
    concludes: [{ConfinedToNode: [web, vm, running inside machine]}]
  silent:
    - without: {RunsInside: [vm]}
    - without: {RunsInside: [web]}
    - changed: {RemoteConnection: [far, far]}
