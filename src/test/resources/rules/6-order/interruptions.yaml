"A resource that must stop is stopped, unless it only moves and can migrate live":
  fires:
    given: [{MustStop: [web, move]}]
    concludes: [{Interrupted: [web, STARTED, [OWN_STATE, move, ""]]}]
  silent:
    - with: {Migrate: web}
    - with: {KeepsRole: web}

"A resource is restarted if its agent was replaced":
  fires:
    given: [{StopForAgentChange: web}]
    concludes: [{Interrupted: [web, STARTED, [OWN_STATE, "", ""]]}]
  silent:
    - with: {KeepsRole: web}

"A resource is restarted if its start is to be done again":
  fires:
    given: [{RedoOperation: [web, start]}]
    concludes: [{Interrupted: [web, STARTED, [CHANGED_DEFINITION, "", ""]]}]
  silent:
    - changed: {RedoOperation: {operation: monitor}}

"A resource that needs unfencing is restarted when its node is unfenced again":
  fires:
    given:
      - Unfence: n1
      - Active: [web, n1, STARTED]
      - StopsBeforeUnfencing: web
    concludes: [{Interrupted: [web, STARTED, [UNFENCING, n1, ""]]}]
  silent:
    - changed: {Unfence: {node: n2}}

"A resource is stopped and started if its live migration would wait for itself":
  fires:
    given: [{MigrationInCycle: web}]
    concludes: [{Interrupted: [web, STARTED, [MIGRATION_CYCLE, "", ""]]}]
  silent:
    - without: MigrationInCycle

"A resource that cannot migrate to its new node is stopped":
  fires:
    given:
      - Migrate: web
      - RoleBlocked: [web, STARTED, [PROVIDER_UNAVAILABLE, db, start]]
    concludes: [{Interrupted: [web, STARTED, [PROVIDER_UNAVAILABLE, db, start]]}]
  silent:
    - changed: {RoleBlocked: {role: PROMOTED}}

"A promoted instance that is to be unpromoted is demoted":
  fires:
    given:
      - Active: [web, n1, PROMOTED]
      - Placed: [web, n1, UNPROMOTED]
    concludes: [{Interrupted: [web, PROMOTED, [NOT_PLACED, "", ""]]}]
  silent:
    - changed: {Placed: {role: PROMOTED}}
    - with: {KeepsRole: web}

"A promoted instance is demoted to recover from a failure":
  fires:
    given: [{RecoveryTask: [web, n1, demote]}]
    concludes: [{Interrupted: [web, PROMOTED, [OWN_STATE, failure, ""]]}]
  silent:
    - changed: {RecoveryTask: {task: stop}}

"A promoted instance is demoted if it is to be stopped":
  fires:
    given:
      - Interrupted: [web, STARTED, [OWN_STATE, "", ""]]
      - Active: [web, n1, PROMOTED]
    concludes: [{Interrupted: [web, PROMOTED, [OWN_STATE, "", ""]]}]
  silent:
    - changed: {Active: {role: UNPROMOTED}}

"A resource that is promoted but not promotable is restarted":
  fires:
    given:
      - Active: [web, n1, PROMOTED]
      - Resource: web
    concludes: [{Interrupted: [web, STARTED, [OWN_STATE, "", ""]]}]
  silent:
    - changed: {Resource: {promotable: true}}
