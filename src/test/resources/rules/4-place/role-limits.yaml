"With target-role stopped, a resource stays stopped":
  fires:
    given: [{TargetRole: [web, STOPPED]}, {Resource: {id: web}}]
    concludes: [{RoleLimit: [web, STOPPED, target-role=Stopped]}]
  silent:
    - changed: {TargetRole: {role: STARTED}}
    - changed: {Resource: {kind: GROUP}}

"With target-role unpromoted, no instance is promoted":
  fires:
    given: [{TargetRole: ["db:0", UNPROMOTED]}, {Resource: {id: "db:0", promotable: true}}]
    concludes: [{RoleLimit: ["db:0", UNPROMOTED, target-role=Unpromoted]}]
  silent:
    - changed: {TargetRole: {role: PROMOTED}}
    - changed: {Resource: {promotable: false}}
    - changed: {Resource: {kind: GROUP}}

