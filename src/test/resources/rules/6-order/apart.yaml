"A resource leaves a node before an anti-colocated resource takes its role there":
  fires:
    given: [{AntiColocation: {first: web, next: db, nextRole: UNPROMOTED, nodeAttribute: "#uname"}}]
    concludes:
      - TaskOrder: [web, stop, db, start, [REQUIRED_ON_SAME_NODE]]
      - TaskOrder: [web, stop, db, demote, [REQUIRED_ON_SAME_NODE]]
  silent:
    - changed: {AntiColocation: {nodeAttribute: rack}}

"A resource takes its role only after an anti-colocated resource has left, and not at all if that cannot leave":
  fires:
    given: [{AntiColocation: {first: web, next: db, nextRole: UNPROMOTED, nodeAttribute: rack}}]
    concludes:
      - TaskOrderInSamePlace: [web, stop, db, start, rack, [REQUIRED_FIRST_MUST_RUN, NOT_FOR_PROBES]]
      - TaskOrderInSamePlace: [web, stop, db, demote, rack, [REQUIRED_FIRST_MUST_RUN, NOT_FOR_PROBES]]
  silent:
    - without: AntiColocation

"An anti-colocated resource is probed on all nodes with the same attribute before the other takes its role there":
  fires:
    given: [{AntiColocation: {first: web, next: db, nextRole: PROMOTED, nodeAttribute: rack}}]
    concludes: [{TaskOrderInSamePlace: [web, monitor, db, promote, rack, [ORDERED]]}]
  silent:
    - without: AntiColocation

"A resource migrates only after an anti-colocated resource has left the target, or restarts if both would wait":
  fires:
    given:
      - Migrate: [db, n1, n2, false]
      - AntiColocation: {first: web, next: db, nodeAttribute: rack}
    concludes:
      - TaskOrderInSamePlace: [web, stop, db, migrate_to, rack, [REQUIRED_FIRST_MUST_RUN, NOT_FOR_PROBES, NO_MIGRATION_IN_CYCLE]]
  silent:
    - without: Migrate
    - changed: {AntiColocation: {nextRole: PROMOTED}}
