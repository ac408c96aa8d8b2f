"A policy cannot hold a resource that may not run without its ticket":
  fires:
    given:
      - HeldByPolicy: web
      - LacksTicket: {resource: web, ticket: site, policy: demote, revoked: true}
      - Active: [web, n1, STARTED]
    concludes: [{HoldLifted: web}]
  silent:
    - without: HeldByPolicy
    - without: Active
    - changed: {LacksTicket: {resource: mail}}
    - changed: {LacksTicket: {role: PROMOTED}}

"A policy cannot hold a promoted instance that lacks the ticket for its role":
  fires:
    given:
      - HeldByPolicy: db
      - Active: [db, n1, PROMOTED]
      - TicketNeed: {id: c, resource: db-clone, role: PROMOTED, ticket: site}
      - TicketUnusable: [site, true]
      - Resource: {id: db, parent: db-clone, outermost: db-clone}
    concludes: [{HoldLifted: db}]
  silent:
    - without: HeldByPolicy
    - changed: {Active: {role: UNPROMOTED}}
    - changed: {TicketNeed: {resource: other-clone}}
    - changed: {TicketUnusable: {ticket: other}}

"A policy cannot hold a promoted instance that no-quorum-policy demotes":
  fires:
    given: [{HeldByPolicy: db}, {Active: [db, n1, PROMOTED]}, {QuorumPolicy: demote}]
    concludes: [{HoldLifted: db}]
  silent:
    - without: HeldByPolicy
    - changed: {Active: {role: UNPROMOTED}}
    - changed: {QuorumPolicy: ignore}

"A policy cannot hold a resource that is no longer configured":
  fires:
    given: [{HeldByPolicy: web}, {Resource: {id: web, removed: true}}]
    concludes: [{HoldLifted: web}]
  silent:
    - without: HeldByPolicy
    - changed: {Resource: {removed: false}}

"A policy cannot hold more promoted instances than promoted-max allows":
  fires:
    given:
      - HeldByPolicy: "db:0"
      - Resource: {id: "db:0", baseName: db, parent: db-clone, outermost: db-clone}
      - Resource: {id: "db:1", baseName: db, parent: db-clone, outermost: db-clone}
      - Active: ["db:0", n1, PROMOTED]
      - Active: ["db:1", n2, PROMOTED]
      - CloneOptions: {resource: db-clone, promotedMax: 1}
    concludes: [{HoldLifted: "db:0"}]
  silent:
    - without: HeldByPolicy
    - changed: {CloneOptions: {promotedMax: 2}}
    - changed: {CloneOptions: {resource: other-clone}}
