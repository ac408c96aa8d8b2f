"A resource restarts after another node has given its provider its role without a leader":
  fires:
    given:
      - StartedAlone: [db, n1, STARTED]
      - Resource: db
      - Active: [db, n1, STARTED]
      - Part: [db, dbs, true, n1]
      - RestartsWith: [web, STARTED, dbs, STARTED, false]
      - MissedStart: [web, n2]
      - Resource: web
      - Part: [web, web, false, n2]
      - Active: [web, n2, STARTED]
    concludes: [{RestartDue: [web, STARTED, [PROVIDER_STARTS, dbs, start]]}]
  silent:
    - changed: {StartedAlone: {role: PROMOTED}}
    - changed: {MissedStart: {node: n1}}
    - with: [{Part: [other, dbs, true, n3]}, {Active: [other, n3, STARTED]}]

"A clone or bundle that is not interleaved restarts after another node has given any instance of its provider its role without a leader":
  fires:
    given:
      - StartedAlone: [db, n1, STARTED]
      - Resource: db
      - Part: [db, dbs, true, n1]
      - RestartsWith: [webs, STARTED, dbs, STARTED, false]
      - MissedStart: [web, n2]
      - Resource: web
      - Part: [web, webs, true, n2]
      - Active: [web, n2, STARTED]
    concludes: [{RestartDue: [web, STARTED, [PROVIDER_STARTS, dbs, start]]}]
  silent:
    - changed: {RestartsWith: {onSameNode: true}}
    - changed: {StartedAlone: {node: n2}}
