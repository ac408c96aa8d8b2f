"A managed resource that was active on a guest node is lost when the guest node is offline":
  fires:
    given: [{HistorySummary: [web, vm, web, STARTED]}, {Node: {id: vm, kind: GUEST}}]
    concludes: [{LostWithGuestNode: [web, vm]}]
  silent:
    - changed: {HistorySummary: [web, vm, web, STOPPED]}
    - changed: {Node: {kind: REMOTE}}
    - with: {Online: vm}
    - with: {InMaintenance: vm}
    - with: {CausesNoFencing: web}

"What a live migration left on a guest node is lost when the guest node is offline":
  fires:
    given:
      - UnconditionalStop: [web, guest, true]
      - Node: {id: guest, kind: GUEST}
    concludes:
      - LostWithGuestNode: [web, guest]
  silent:
    - changed: {UnconditionalStop: [web, guest, false]}
    - changed: {Node: {kind: REMOTE}}
    - with: {Online: guest}
    - with: {InMaintenance: guest}
    - with: {CausesNoFencing: web}

"The resource that hosts a guest node is recovered if a resource was lost with the guest node":
  fires:
    given: [{LostWithGuestNode: [web, vm]}, {RemoteConnection: [vm, vm]}, {RunsInside: [vm, machine]}]
    concludes: [{RecoverForGuestNode: [machine, vm]}]
  silent:
    - changed: {LostWithGuestNode: [web, other]}
    - with: {Failed: [machine, n1]}
    - with: {MayNotRecover: machine}

"On-fail fence on a guest node recovers the resource that hosts it":
  fires:
    given:
      - HistorySummary: [web, vm, web, STARTED, FENCE]
      - Node: {id: vm, kind: GUEST}
      - RemoteConnection: [vm, vm]
      - RunsInside: [vm, machine]
    concludes:
      - RecoverForGuestNode: [machine, vm]
  silent:
    - changed: {HistorySummary: [web, vm, web, STARTED, RESTART]}
    - changed: {Node: {kind: REMOTE}}
    - with: {Failed: [machine, n1]}
    - with: {MayNotRecover: machine}

"A guest node is down until the resource that hosts it has been recovered":
  fires:
    given: [{RecoverForGuestNode: [machine, vm]}]
    concludes: [{GuestNodeDown: vm}]
  silent:
    - without: RecoverForGuestNode

"A guest node is down while the resource that hosts it has failed":
  fires:
    given: [{RemoteConnection: [vm, vm]}, {RunsInside: [vm, machine]}, {Failed: [machine, n1]}]
    concludes: [{GuestNodeDown: vm}]
  silent:
    - changed: {Failed: [other, n1]}

"A guest node on a lost host is down":
  fires:
    given:
      - RemoteConnection: [vm, vm]
      - RunsInside: [vm, machine]
      - Active: [machine, n1, STARTED]
      - Active: [vm, n1, STARTED, 1]
      - Unclean: n1
    concludes:
      - GuestNodeDown: vm
  silent:
    - without: Unclean
    - with: {Online: n1}

"A guest node can be fenced if every node that runs the resource around it is online or can be fenced":
  fires:
    given: [{RemoteConnection: [vm, vm]}, {RunsInside: [vm, machine]}]
    concludes: [{CanBeFenced: vm}]
  silent:
    - with: {Active: [machine, n1, STARTED]}

"A guest node is fenced by stopping the resource that hosts it":
  fires:
    given: [{GuestNodeDown: vm}, {CanBeFenced: vm}, {AnyManagedResource: ""}]
    concludes: [{Fence: [vm, "off", guest is unclean, 3000000]}]
  silent:
    - without: AnyManagedResource
    - changed: {CanBeFenced: n1}

"The resource that hosts a guest node is recovered if the guest's daemon was lost while it was connected":
  fires:
    given: [{WorkerSession: [vm, LOST]}, {RemoteConnection: [vm, vm]}, {RunsInside: [vm, machine]}]
    concludes: [{RecoverForGuestNode: [machine, vm]}]
  silent:
    - changed: {WorkerSession: [vm, ABSENT]}
    - with: {Failed: [machine, n1]}
    - with: {MayNotRecover: machine}
