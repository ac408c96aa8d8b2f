"A node that left with running services may be fenced instead of waiting for its return":
  fires:
    given: [{LeftWithRunningServices: n1}, {CanBeFenced: n1}]
    concludes: [{NodeReturnAwaited: [n1, true]}]
  silent:
    - changed: {CanBeFenced: n2}
    - with: {OnlyIsolated: n1}

"A node that fencing has only isolated from its storage must return or be confirmed down":
  fires:
    given: [{OnlyIsolated: n1}]
    concludes: [{NodeReturnAwaited: [n1, false]}]
  silent:
    - without: OnlyIsolated

"A node that left with running services and cannot be fenced must return or be confirmed down":
  fires:
    given: [{LeftWithRunningServices: n1}]
    concludes: [{NodeReturnAwaited: [n1, false]}]
  silent:
    - with: {CanBeFenced: n1}

"A resource left running on a node that cannot be fenced is not started or moved elsewhere":
  fires:
    given: [{NodeReturnAwaited: [n1, false]}, {Active: [web, n1, STARTED]}]
    concludes: [{ManagementSuspended: [web, false]}]
  silent:
    - changed: {NodeReturnAwaited: {fenceable: true}}
    - changed: {Active: {node: n2}}
