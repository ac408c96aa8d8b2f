"A remote or guest node is connected if its connection is placed on a node":
  fires:
    given: [{RemoteConnection: [far, far]}, {Placed: [far, n1, STARTED]}]
    concludes: [{ConnectionPlaced: far}]
  silent:
    - changed: {Placed: [far, "", STOPPED]}

"The fencing of a remote node is revoked if its connection is placed on a node":
  fires:
    given: [{RevocableFencing: far}, {ConnectionPlaced: far}]
    concludes: [{FencingRevoked: far}]
  silent:
    - changed: {RevocableFencing: other}
    - changed: {ConnectionPlaced: other}

"An unclean remote node is fenced if its connection is placed nowhere":
  fires:
    given:
      - RevocableFencing: far
      - Unclean: [far, web failed there, 1, false, 7]
      - CanBeFenced: far
      - AnyManagedResource: ""
      - ClusterOption: [fencing-action, reboot]
    concludes:
      - Fence: [far, reboot, web failed there, 1, 7]
  silent:
    - changed: {RevocableFencing: other}
    - with: {ConnectionPlaced: far}
    - without: AnyManagedResource

"An unrecoverable remote node is fenced":
  fires:
    given:
      - UnrecoverableRemoteNode: [far, the connection is unrecoverable, 2000000]
      - CanBeFenced: far
      - AnyManagedResource: ""
      - ClusterOption: [fencing-action, reboot]
      - Usable: n1
      - Node: {id: n1, kind: MEMBER}
    concludes:
      - Fence: [far, reboot, the connection is unrecoverable, 2000000]
  silent:
    - without: Usable
    - changed: {CanBeFenced: n1}
    - without: AnyManagedResource

"A resource that was lost with its guest node has to be stopped":
  fires:
    given: [{LostWithGuestNode: [web, vm]}]
    concludes: [{MustStop: [web, lost with its guest node]}]
  silent:
    - without: LostWithGuestNode

"The resource that hosts a guest node is stopped to recover the guest node":
  fires:
    given: [{RecoverForGuestNode: [machine, vm]}]
    concludes: [{MustStop: [machine, guest node to be made safe]}]
  silent:
    - without: RecoverForGuestNode

"A failure inside another resource stops the outer resource":
  fires:
    given: [{HistorySummary: [web, n1, web, STARTED, RESTART_CONTAINER]}, {RunsInside: [web, machine]}]
    concludes: [{MustStop: [machine, failure inside]}]
  silent:
    - changed: {HistorySummary: [web, n1, web, STARTED, RESTART]}
    - changed: {RunsInside: [other, machine]}
    - with: {FailuresMaskedByNodeFailure: [n1, -1]}

"A remote or guest node is notified when its maintenance begins":
  fires:
    given: [{Node: {id: far, kind: REMOTE}}, {RemoteNodeReported: far}, {TrustedHistory: far}, {InMaintenance: far}]
    concludes: [{NotifyMaintenance: [far, true]}]
  silent:
    - changed: {Node: {kind: MEMBER}}
    - without: RemoteNodeReported
    - without: TrustedHistory
    - without: InMaintenance
    - with: {NotifiedOfMaintenance: far}

"A remote or guest node is notified when its maintenance ends":
  fires:
    given: [{Node: {id: far, kind: GUEST}}, {NotifiedOfMaintenance: far}, {TrustedHistory: far}]
    concludes: [{NotifyMaintenance: [far, false]}]
  silent:
    - changed: {Node: {kind: MEMBER}}
    - without: NotifiedOfMaintenance
    - without: TrustedHistory
    - with: {InMaintenance: far}
