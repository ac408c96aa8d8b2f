"A healthy resource is not stopped for a start that still waits for fencing":
  fires:
    given: [{MayStay: [web, n1]}]
    concludes: [{RunsUntilFencing: [web, n1, false]}]
  silent:
    - with: {Fence: n1}
    - with: {Failed: [web, n1]}
    - with: {MustStop: [web, failure]}
    - with: {UnconditionalStop: {resource: web}}
    - with: {MultiplyActive: web}
    - with: {Lacks: {resource: web, cause: {kind: NOT_ALLOWED}}}
    - with:
        - Resource: {id: web, baseName: db}
        - Active: [web, n1, PROMOTED]
        - Resource: {id: other, baseName: db}
        - Active: [other, n2, PROMOTED]

"A member that restarts in place does not stop a healthy resource for the loss of the other member":
  fires:
    given: [{NodeAttribute: [n1, "#restarts-in-place", web]}, {RunsUntilFencing: [web, n1, false]}]
    concludes: [{RunsUntilFencing: [web, n1, true]}]
  silent:
    - changed: {NodeAttribute: {node: n2}}
    - changed: {NodeAttribute: {name: services}}

"A member that restarts in place promotes nothing":
  fires:
    given: [{NodeAttribute: [n1, "#restarts-in-place", db]}, {Placed: [db, n1, PROMOTED]}]
    concludes: [{RoleBlocked: [db, PROMOTED, {kind: NOT_ALLOWED, subject: no quorum}]}]
  silent:
    - changed: {Placed: {role: UNPROMOTED}}
    - changed: {Placed: {node: n2}}
    - changed: {NodeAttribute: {name: services}}
