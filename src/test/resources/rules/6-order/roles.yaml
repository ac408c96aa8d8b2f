"A start is due if a resource is not active on the node on which it is placed":
  fires:
    given: [{Placed: [web, n1, STARTED]}]
    concludes: [{RoleDue: [web, STARTED]}]
  silent:
    - with: {Active: [web, n1, STARTED]}

"A promotion is due if an instance is not promoted on the node on which it is to be":
  fires:
    given: [{Placed: [web, n1, PROMOTED]}]
    concludes: [{RoleDue: [web, PROMOTED]}]
  silent:
    - with: {Active: [web, n1, PROMOTED]}

"A role is due again after an interruption":
  fires:
    given:
      - Interrupted: [web, STARTED, [OWN_STATE, "", ""]]
      - Placed: [web, n1, STARTED]
    concludes: [{RoleDue: [web, STARTED]}]
  silent:
    - changed: {Interrupted: {role: PROMOTED}}

"A resource migrates live if nothing else interrupts it":
  fires:
    given: [{Migrate: [web, n1, n2, false]}]
    concludes: [{MovesLive: [web, n1, n2, false]}]
  silent:
    - with: {Interrupted: [web, STARTED, [OWN_STATE, "", ""]]}

"A resource takes a role that is due and not blocked":
  fires:
    given:
      - RoleDue: [web, STARTED]
      - Part: [web, site, false, n1]
    concludes: [{TakesRole: [site, STARTED]}]
  silent:
    - with: {RoleBlocked: [web, STARTED, [PROVIDER_UNAVAILABLE, db, start]]}
    - with: {Migrate: web}
    - with: {KeepsRole: web}

"A clone or bundle takes a role if an instance does, and none keeps it meanwhile":
  fires:
    given:
      - Resource: {id: webs, kind: CLONE}
      - TakesRole: [web, STARTED]
      - Part: [web, webs, true, n1]
    concludes: [{TakesRole: [webs, STARTED]}]
  silent:
    - with: {Active: [web, n1, STARTED]}

"An instance that cannot be promoted is monitored in the unpromoted role":
  fires:
    given:
      - Operation: &monitor {resource: db, name: monitor, intervalMs: 10000}
      - RecurringOperation: [*monitor]
      - RecurringOperationsOn: ["db:0", db, n1, PROMOTED]
      - Unavailable: ["db:0", PROMOTED]
    concludes: [{RunRecurring: ["db:0", *monitor, n1]}]
  silent:
    - changed: {Unavailable: {resource: "db:1"}}
