"A colocation score of -INFINITY keeps the primary away from the dependent":
  fires:
    given: [{Colocation: {id: c, dependent: web, primary: db, primaryRole: PROMOTED, nodeAttribute: rack, score: -INFINITY}}]
    concludes: [{AntiColocation: {first: web, next: db, nextRole: PROMOTED, nodeAttribute: rack}}]
  silent:
    - changed: {Colocation: {score: -100}}

"A colocation score of -INFINITY keeps the dependent away from the primary":
  fires:
    given: [{Colocation: {id: c, dependent: web, primary: db, primaryRole: PROMOTED, nodeAttribute: rack, score: -INFINITY}}]
    concludes: [{AntiColocation: {first: db, firstRole: PROMOTED, next: web, nodeAttribute: rack}}]
  silent:
    - changed: {Colocation: {score: INFINITY}}

"A resource that stays on its node occupies the node":
  fires:
    given:
      - AntiColocation: {first: web, next: db, nodeAttribute: rack}
      - KeepsNode: web
      - Active: {resource: web, node: n1, role: STARTED}
    concludes: [{OccupiesNode: [web, n1, STARTED]}]
  silent:
    - without: AntiColocation
    - without: KeepsNode
    - changed: {Active: {resource: db}}

"A group, clone or bundle occupies the nodes that its members occupy":
  fires:
    given: [{OccupiesNode: [web, n1, STARTED]}, {Resource: {id: web, parent: site}}]
    concludes: [{OccupiesNode: [site, n1, STARTED]}]
  silent:
    - changed: {Resource: {parent: ""}}

"A resource is kept away from a node that an anti-colocated resource occupies":
  fires:
    given:
      - OccupiesNode: [web, n1, PROMOTED]
      - AntiColocation: {first: web, firstRole: PROMOTED, next: db, nextRole: PROMOTED, nodeAttribute: rack}
    concludes: [{SeparatedFromNode: [db, PROMOTED, n1, rack]}]
  silent:
    - changed: {OccupiesNode: {role: UNPROMOTED}}
    - changed: {AntiColocation: {first: ftp}}
