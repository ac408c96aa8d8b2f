"A resource's stickiness is its resource-stickiness":
  fires:
    given: [{Resource: {id: web, options: {resource-stickiness: 100}}}]
    concludes: [{Stickiness: [web, 100]}]
  silent:
    - changed: {Resource: {options: {}}}

"An instance of a clone has a stickiness of 1 by default":
  fires:
    given: [{Resource: {id: "web:0", outermost: web-clone}}, {Resource: {id: web-clone, kind: CLONE, options: {resource-stickiness: 0}}}]
    concludes: [{Stickiness: ["web:0", 1]}]
  silent:
    - changed: {Resource: {id: "web:0", options: {resource-stickiness: 0}}}
    - changed: {Resource: {id: web-clone, kind: GROUP}}

"A managed resource prefers the one node where it is active, by its stickiness":
  fires:
    given: [{Stickiness: [web, 100]}, {Active: [web, n1, STARTED]}]
    concludes: [{StickinessOnNode: [web, n1, 100]}]
  silent:
    - changed: {Stickiness: [web, 0]}
    - with: {Active: [web, n2, STARTED]}
    - with: {ExemptFromScoring: web}
    - with: {RunningMigration: [web, n1, n2]}
