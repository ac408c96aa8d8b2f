"A resource stops before it starts again":
  fires:
    given: [{Placed: web}]
    concludes: [{OwnTaskOrder: [stop, start]}]
  silent:
    - without: Placed

"A resource is demoted before it is promoted again":
  fires:
    given: [{Resource: {id: web, promotable: true}}]
    concludes: [{OwnTaskOrder: [demote, promote]}]
  silent:
    - changed: {Resource: {promotable: false}}

"A demotion precedes stops and starts, and a promotion follows them":
  fires:
    given: [{Placed: web}]
    concludes:
      - OwnTaskOrder: [demote, stop]
      - OwnTaskOrder: [demote, start]
      - OwnTaskOrder: [stop, promote]
      - OwnTaskOrder: [start, promote]
  silent:
    - without: Placed
