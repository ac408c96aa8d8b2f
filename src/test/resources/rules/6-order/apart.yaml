"A resource takes its role only after an anti-colocated resource has left, and not at all if that cannot leave":
  fires:
    given: [{AntiColocation: {first: web, next: db, nextRole: UNPROMOTED, nodeAttribute: rack}}]
    concludes:
      - Precedes: [web, stop, db, start, true, rack]
      - Precedes: [web, stop, db, demote, true, rack]
  silent:
    - without: AntiColocation

"An anti-colocated resource is probed on all nodes with the same attribute before the other takes its role there":
  fires:
    given: [{AntiColocation: {first: web, next: db, nextRole: PROMOTED, nodeAttribute: rack}}]
    concludes: [{Precedes: [web, monitor, db, promote, false, rack]}]
  silent:
    - without: AntiColocation
