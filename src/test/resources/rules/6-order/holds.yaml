"A resource that is left as it is keeps its role":
  fires:
    given:
      - LeftAsIs: web
    concludes:
      - KeepsRole: web
  silent:
    - without: LeftAsIs

"A resource that is left as it is may be neither stopped nor demoted":
  fires:
    given:
      - LeftAsIs: web
    concludes:
      - MayNotStop: [web, STARTED]
      - MayNotStop: [web, PROMOTED]
  silent:
    - without: LeftAsIs

"A pinned resource may not give up its role":
  fires:
    given:
      - Pinned: [web, PROMOTED, [NOT_MANAGED]]
    concludes:
      - MayNotStop: [web, PROMOTED]
  silent:
    - without: Pinned

"A resource that the cluster does not manage waits neither for fencing nor for capacity":
  fires:
    given:
      - ManagementSuspended: web
    concludes:
      - ExemptFromOrdering: web
  silent:
    - without: ManagementSuspended

"A resource that is blocked after a failure is unavailable":
  fires:
    given:
      - Blocked: web
      - Failed: web
    concludes: [{Unavailable: [web, STARTED]}]
  silent:
    - without: Failed

"A resource cannot start if one that may not be stopped would have to restart with it":
  fires:
    given:
      - RestartsWith: [web, STARTED, db, STARTED, false]
      - Part: [web, web, false, n1]
      - Pinned: [web, STARTED, [NOT_MANAGED, "", ""]]
      - Part: [db, db, false, n1]
    concludes: [{RoleBlocked: [db, STARTED, [IMPOSSIBLE_TASK, web, stop]]}]
  silent:
    - changed: {RestartsWith: {providerRole: PROMOTED}}
