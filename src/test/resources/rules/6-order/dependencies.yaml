"A resource lacks a provider that is unavailable":
  fires:
    given:
      - DependsOn: [web, STARTED, db, STARTED, false, true]
      - Unavailable: [db, STARTED]
      - Part: [web, web, false, n1]
    concludes: [{Lacks: [web, STARTED, true, [PROVIDER_UNAVAILABLE, db, start]]}]
  silent:
    - changed: {Unavailable: {role: PROMOTED}}

"An instance lacks a provider whose instance on the same node is unavailable":
  fires:
    given:
      - DependsOn: [webs, STARTED, dbs, STARTED, true, true]
      - Part: [db, dbs, false, n1]
      - Unavailable: [db, STARTED]
      - Part: [web, webs, false, n1]
    concludes: [{Lacks: [web, STARTED, true, [PROVIDER_UNAVAILABLE, db, start]]}]
  silent:
    - changed: {Part: [web, webs, false, n2]}

"An instance lacks a provider that has no instance on the same node":
  fires:
    given:
      - DependsOn: [webs, STARTED, dbs, STARTED, true, true]
      - Part: [web, webs, false, n1]
    concludes: [{Lacks: [web, STARTED, true, [NO_PEER, dbs, ""]]}]
  silent:
    - with: {Part: [db, dbs, false, n1]}

"A resource lacks the one that it must run with if that is placed beside it, but cannot take its role":
  fires:
    given:
      - NeedsPrimary: [web, STARTED, db, STARTED, "#uname"]
      - Part: [db, db, false, n1]
      - Unavailable: [db, STARTED]
      - Placed: [db, n1, STARTED]
      - Part: [web, web, false, n1]
    concludes: [{Lacks: [web, STARTED, true, [PRIMARY_BLOCKED, db, ""]]}]
  silent:
    - changed: {NeedsPrimary: {primaryRole: PROMOTED}}
    - with: {KeepsRole: db}

"A resource cannot take a role without what it needs":
  fires:
    given: [{Lacks: [web, STARTED, false, [PROVIDER_UNAVAILABLE, db, start]]}]
    concludes: [{RoleBlocked: [web, STARTED, [PROVIDER_UNAVAILABLE, db, start]]}]
  silent:
    - without: Lacks

"A resource gives up a role without what it needs to keep it":
  fires:
    given: [{Lacks: [web, STARTED, true, [PROVIDER_UNAVAILABLE, db, start]]}]
    concludes: [{Interrupted: [web, STARTED, [PROVIDER_UNAVAILABLE, db, start]]}]
  silent:
    - changed: {Lacks: {toKeepRole: false}}
    - with: {KeepsRole: web}
