"A resource restarts when its provider takes its role":
  fires:
    given:
      - RestartsWith: [web, STARTED, db, STARTED, false]
      - TakesRole: [db, STARTED]
      - Part: [web, web, false, n1]
    concludes: [{RestartDue: [web, STARTED, [PROVIDER_STARTS, db, start]]}]
  silent:
    - changed: {TakesRole: {role: PROMOTED}}

"A resource restarts when the instance of its provider on the same node takes its role":
  fires:
    given:
      - RestartsWith: [web, STARTED, dbs, STARTED, false]
      - Part: [db, dbs, true, n1]
      - TakesRole: [db, STARTED]
      - Part: [web, web, false, n1]
    concludes: [{RestartDue: [web, STARTED, [PROVIDER_STARTS, db, start]]}]
  silent:
    - changed: {Part: [web, web, false, n2]}
    - with: {Migrate: web}

"A clone or bundle that is not interleaved restarts when any instance of its provider takes its role":
  fires:
    given:
      - RestartsWith: [webs, STARTED, dbs, STARTED, false]
      - Part: [db, dbs, true, n1]
      - TakesRole: [db, STARTED]
      - Part: [web, webs, true, n2]
    concludes: [{RestartDue: [web, STARTED, [PROVIDER_STARTS, dbs, start]]}]
  silent:
    - changed: {RestartsWith: {onSameNode: true}}

"A resource restarts when the instance of its provider on the same node stops for lack of another resource":
  fires:
    given:
      - Lacks: [db, STARTED, true, [NO_PEER, disks]]
      - Active: [db, n1]
      - Online: n1
      - Part: [db, dbs, true, n1]
      - RestartsWith: [web, STARTED, dbs, STARTED, false]
      - Part: [web, web, false, n1]
    concludes:
      - RestartDue: [web, STARTED, [PROVIDER_STARTS, dbs, start]]
      - Precedes: [db, stop, web, start, false, ""]
  silent:
    - with: {MayNotStop: [db, STARTED]}

"A restart interrupts a resource that has the role, unless it may not give it up":
  fires:
    given:
      - RestartDue: [web, STARTED, [PROVIDER_STARTS, db, start]]
      - Active: [web, n1, STARTED]
    concludes: [{Interrupted: [web, STARTED, [PROVIDER_STARTS, db, start]]}]
  silent:
    - with: {MayNotStop: [web, STARTED]}

"With multiple-active stop_unexpected, a resource still restarts with a provider that really restarts":
  fires:
    given:
      - StopUnexpected: web
      - Interrupted: [web, STARTED, [PROVIDER_STARTS, db, start]]
      - Part: [db, db, false, n1]
      - TakesRole: [db, STARTED]
    concludes: [{RestartsOnOwnNode: web}]
  silent:
    - with: {StopUnexpected: db}

"With multiple-active stop_unexpected, a resource still restarts after a failure or change on its own node":
  fires:
    given: [{StopUnexpected: web}, {Placed: [web, n1, STARTED]}, {RecoveryTask: [web, n1, stop]}]
    concludes: [{RestartsOnOwnNode: web}]
  silent:
    - changed: {RecoveryTask: {node: n2}}
