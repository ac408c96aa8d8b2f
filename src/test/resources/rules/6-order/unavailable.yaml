"A resource that is placed on no node is unavailable":
  fires:
    given: [{Placed: [web, "", STOPPED]}]
    concludes: [{Unavailable: [web, STARTED]}]
  silent:
    - changed: {Placed: {node: n1}}

"A resource is unavailable if it is left as it is on an unclean node":
  fires:
    given:
      - KeepsRole: web
      - Placed: [web, n1]
      - Unclean: n1
    concludes: [{Unavailable: [web, STARTED]}]
  silent:
    - with: {FencingRevoked: n1}

"An instance that is not to be promoted is unavailable in the promoted role":
  fires:
    given:
      - Resource: {id: web, kind: PRIMITIVE, promotable: true}
      - Placed: [web, n1, UNPROMOTED]
    concludes: [{Unavailable: [web, PROMOTED]}]
  silent:
    - changed: {Placed: {role: PROMOTED}}

"A resource is unavailable if it cannot take a role that it does not have on its node":
  fires:
    given:
      - RoleBlocked: [web, STARTED, [PROVIDER_UNAVAILABLE, db, start]]
      - Placed: [web, n1, STARTED]
    concludes: [{Unavailable: [web, STARTED]}]
  silent:
    - with: {Active: [web, n1, STARTED]}

"A resource is unavailable if it must give up a role that it cannot take again":
  fires:
    given:
      - RoleBlocked: [web, STARTED, [PROVIDER_UNAVAILABLE, db, start]]
      - Interrupted: [web, STARTED, [OWN_STATE, "", ""]]
    concludes: [{Unavailable: [web, STARTED]}]
  silent:
    - changed: {Interrupted: {cause: [PROVIDER_STARTS, "", ""]}}

"An instance that cannot start cannot be promoted":
  fires:
    given:
      - Unavailable: [web, STARTED]
      - RoleBlocked: [web, STARTED, [PROVIDER_UNAVAILABLE, db, start]]
      - Placed: [web, n1, PROMOTED]
    concludes: [{RoleBlocked: [web, PROMOTED, [PROVIDER_UNAVAILABLE, db, start]]}]
  silent:
    - changed: {Placed: {role: UNPROMOTED}}

"A resource that may not start neither starts nor keeps running":
  fires:
    given: [{StartNotAllowed: [site, no quorum]}, {Part: [web, site]}]
    concludes: [{Lacks: [web, STARTED, true, [NOT_ALLOWED, no quorum, ""]]}]
  silent:
    - without: StartNotAllowed

"A resource does not start while it may be active on a node that is still joining":
  fires:
    given:
      - AwaitsProbe: [web, n2]
      - Part: [web, web, false, n1]
    concludes: [{RoleBlocked: [web, STARTED, [IMPOSSIBLE_TASK, web, monitor]]}]
  silent:
    - with: {Active: [web, n1, STARTED]}

"A resource cannot start or be promoted after a stop or demotion that is impossible":
  fires:
    given: [{Obstructed: [web, promote, db, stop]}]
    concludes: [{RoleBlocked: [web, PROMOTED, [IMPOSSIBLE_TASK, db, stop]]}]
  silent:
    - without: Obstructed
