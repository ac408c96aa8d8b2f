"A resource that the cluster does not manage is left as it is":
  fires:
    given: [{ManagementSuspended: web}]
    concludes: [{LeftAsIs: web}]
  silent:
    - without: ManagementSuspended

"A resource that could not be recovered without fencing is left as it is":
  fires:
    given: [{HeldWithoutFencing: web}]
    concludes: [{LeftAsIs: web}]
  silent:
    - without: HeldWithoutFencing

"A blocked resource may not be stopped":
  fires:
    given:
      - Blocked: web
      - Active: [web, n1, STARTED]
    concludes: [{Pinned: [web, STARTED, [NOT_MANAGED, "", ""]]}]
  silent:
    - with: {Fence: n1}

"A member of a group that is left as it is may not be stopped":
  fires:
    given:
      - LeftAsIs: web
      - GroupMember: [site, web]
      - Active: [web, n1, STARTED]
    concludes: [{Pinned: [web, STARTED, [NOT_MANAGED, "", ""]]}]
  silent:
    - with: {Fence: n1}

"A resource that may run may not be stopped if a start that must come first is impossible":
  fires:
    given:
      - Precedes: [db, start, web, stop, true, ""]
      - Unavailable: [db, STARTED]
      - Part: [web, web, false, n1]
      - Active: [web, n1, STARTED]
    concludes: [{Pinned: [web, STARTED, [IMPOSSIBLE_TASK, db, start]]}]
  silent:
    - with: {StartNotAllowed: web}
    - changed: {Precedes: {mandatory: false}}

"Without quorum, nothing holds up a demotion, because the other partition may promote an instance":
  fires:
    given: [{QuorumPolicy: {policy: stop}}]
    concludes: [{RoleNeverHeld: PROMOTED}]
  silent:
    - changed: {QuorumPolicy: {policy: ignore}}

"An instance that keeps its node and its role goes on serving a pinned resource":
  fires:
    given:
      - Pinned: [web, STARTED, [NOT_MANAGED, "", ""]]
      - Part: [web, web, false, n1]
      - Precedes: [web, stop, disks, stop, true, ""]
      - Part: ["disk:0", disks, true, n2]
      - Active: ["disk:0", n2, STARTED]
      - Placed: ["disk:0", n2, STARTED]
    concludes: [{ServingInstance: [web, disks, STARTED, n2]}]
  silent:
    - changed: {Active: {node: n3}}
    - changed: {Placed: {role: STOPPED}}
    - changed: {Precedes: {mandatory: false}}
    - with: {Interrupted: ["disk:0", STARTED, [OWN_STATE, "", ""]]}

"While one instance serves a pinned resource, the others are dispensable, except that on the resource's node":
  fires:
    given: [{ServingInstance: [web, disks, STARTED, n2]}, {Node: n3}]
    concludes: [{DispensableInstance: [web, disks, STARTED, n3]}]
  silent:
    - changed: {Node: n2}
    - with: {Active: [web, n3, STARTED]}

"A resource keeps its role underneath one that must give up its own first and may not":
  fires:
    given:
      - Pinned: [web, STARTED, [NOT_MANAGED, "", ""]]
      - Part: [web, web, false, n1]
      - Precedes: [web, stop, db, stop, true, ""]
      - Part: [db, db, false, n1]
      - Active: [db, n1, STARTED]
    concludes: [{Pinned: [db, STARTED, [IMPOSSIBLE_TASK, web, stop]]}]
  silent:
    - changed: {Precedes: {mandatory: false}}
    - with: {Fence: n1}
    - with: {DispensableInstance: [web, db, STARTED, n1]}
    - with: {RoleNeverHeld: STARTED}

"A resource keeps its role underneath an instance on its own node that must give up its role first and may not":
  fires:
    given:
      - Pinned: [web, STARTED, [NOT_MANAGED, "", ""]]
      - Part: [web, webs, true, n1]
      - Precedes: [webs, stop, db, stop, true, ""]
      - Part: [db, db, false, n1]
      - Active: [db, n1, STARTED]
      - Active: [web, n1, STARTED]
    concludes: [{Pinned: [db, STARTED, [IMPOSSIBLE_TASK, web, stop]]}]
  silent:
    - changed: {Active: [db, n2]}
    - with: {RoleNeverHeld: STARTED}

"A guest node may not be stopped underneath a blocked resource":
  fires:
    given:
      - Blocked: web
      - Active: [web, vm, STARTED]
      - RemoteConnection: [vm, vm]
      - RunsInside: [vm, machine]
      - Active: [vm, n1, STARTED]
    concludes: [{Pinned: [vm, STARTED, [IMPOSSIBLE_TASK, web, stop]]}]
  silent:
    - without: RunsInside
    - with: {Fence: vm}
    - with: {Fence: n1}
    - with: {Migrate: machine}
    - with: {StopsForTicket: machine}
    - with: {StopsForTicket: web}
    - with: {QuorumPolicy: {policy: stop}}

"An instance that may not be demoted may not be stopped":
  fires:
    given: [{Pinned: [web, PROMOTED, [NOT_MANAGED]]}]
    concludes: [{Pinned: [web, STARTED, [NOT_MANAGED, "", ""]]}]
  silent:
    - changed: {Pinned: {role: STARTED}}
