"Resources on a guest node start again when the resource that hosts it does":
  fires:
    given: [{RemoteConnection: [vm, vm]}, {RunsInside: [vm, machine]}]
    concludes:
      - RemoteActionOrder: [vm, START_OR_PROMOTE, machine, start, [FIRST_REQUIRES_THEN, FIRST_MUST_RUN, GUEST_ALLOWED]]
  silent:
    - changed: {RunsInside: [other, machine]}

"A start or promotion on a guest node waits for the connection":
  fires:
    given: [{RemoteConnection: [vm, vm]}, {RunsInside: [vm, machine]}]
    concludes:
      - RemoteActionOrder: [vm, START_OR_PROMOTE, vm, start, [FIRST_MUST_RUN, GUEST_ALLOWED]]
  silent:
    - changed: {RunsInside: [other, machine]}

"A resource on a guest node stops before the connection, unless the resource that hosts the guest node is recovered":
  fires:
    given: [{RemoteConnection: [vm, vm]}, {RunsInside: [vm, machine]}]
    concludes:
      - RemoteActionOrder: [vm, STOP, vm, stop, [GUEST_ALLOWED]]
      - RemoteActionOrder: [vm, DEMOTE, vm, stop, [GUEST_ALLOWED]]
  silent:
    - changed: {RunsInside: [other, machine]}
    - with: {Failed: [machine, n1]}
    - with: {RecoverForGuestNode: [machine, vm]}

"A recurring operation on a guest node starts again with the connection":
  fires:
    given: [{RemoteConnection: [vm, vm]}, {RunsInside: [vm, machine]}]
    concludes:
      - RemoteActionOrder: [vm, MONITOR, vm, start, [FIRST_REQUIRES_THEN, FIRST_MUST_RUN, GUEST_ALLOWED]]
  silent:
    - changed: {RunsInside: [other, machine]}

"Any other action on a guest node waits for the connection":
  fires:
    given: [{RemoteConnection: [vm, vm]}, {RunsInside: [vm, machine]}]
    concludes:
      - RemoteActionOrder: [vm, OTHER, vm, start, [FIRST_MUST_RUN, GUEST_ALLOWED]]
  silent:
    - with: {WorkerSession: [vm, CONNECTED]}
    - changed: {RunsInside: [other, machine]}

