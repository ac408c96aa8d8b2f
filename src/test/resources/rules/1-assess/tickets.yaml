"A ticket that is not granted is lost":
  fires:
    given: [{TicketNeed: {id: c, resource: web, ticket: site}}]
    concludes: [{TicketUnusable: [site, true]}]
  silent:
    - with: {Ticket: [site, true, false]}
    - with: {Ticket: [site, true, true]}

"A granted ticket in standby cannot be used":
  fires:
    given: [{TicketNeed: {id: c, resource: web, ticket: site}}, {Ticket: [site, true, true]}]
    concludes: [{TicketUnusable: [site, false]}]
  silent:
    - changed: {Ticket: {standby: false}}
    - changed: {Ticket: {granted: false}}
    - changed: {Ticket: {id: other}}

"A resource reacts to the loss of its ticket as loss-policy says":
  fires:
    given: [{TicketNeed: &need {id: c, resource: web, ticket: site, lossPolicy: freeze}}]
    concludes: [{TicketLossPolicy: [*need, freeze]}]
  silent:
    - changed: {TicketNeed: {lossPolicy: fence}}

"With fencing, loss-policy fence fences the nodes where the resource is active":
  fires:
    given:
      - TicketNeed: &need {id: c, resource: web, ticket: site, lossPolicy: fence}
      - ClusterOption: [fencing-enabled, true]
    concludes: [{TicketLossPolicy: [*need, fence]}]
  silent:
    - changed: {TicketNeed: {lossPolicy: stop}}
    - changed: {ClusterOption: {value: false}}

"Without fencing, loss-policy fence means stop":
  fires:
    given:
      - TicketNeed: &need {id: c, resource: web, ticket: site, lossPolicy: fence}
      - ClusterOption: [fencing-enabled, false]
    concludes: [{TicketLossPolicy: [*need, stop]}]
  silent:
    - changed: {TicketNeed: {lossPolicy: freeze}}
    - changed: {ClusterOption: {value: true}}

"The loss of a ticket stops its resource by default, unless only the promoted role needs it":
  fires:
    given: [{TicketNeed: &need {id: c, resource: web, ticket: site}}]
    concludes: [{TicketLossPolicy: [*need, stop]}]
  silent:
    - changed: {TicketNeed: {role: PROMOTED}}
    - changed: {TicketNeed: {lossPolicy: freeze}}

"Every primitive in a resource that needs a missing ticket lacks it":
  fires:
    given:
      - TicketUnusable: [site, true]
      - TicketLossPolicy: [&need {id: c, resource: db-clone, role: PROMOTED, ticket: site}, demote]
      - Resource: {id: "db:0", parent: db-clone, outermost: db-clone}
    concludes: [{LacksTicket: ["db:0", site, PROMOTED, demote, true]}]
  silent:
    - changed: {TicketUnusable: {ticket: other}}
    - changed: {Resource: {kind: GROUP}}
    - changed: {Resource: {parent: other, outermost: other}}

"The service in a bundle that needs a missing ticket lacks it":
  fires:
    given:
      - TicketUnusable: [site, true]
      - TicketLossPolicy: [{id: c, resource: box, role: PROMOTED, ticket: site}, fence]
      - BundleReplica: {bundle: box, service: "db:0"}
    concludes: [{LacksTicket: ["db:0", site, PROMOTED, fence, true]}]
  silent:
    - changed: {TicketUnusable: {ticket: other}}
    - changed: {BundleReplica: {bundle: other}}
    - changed: {BundleReplica: {service: ""}}

"With loss-policy freeze, a resource that is active in a role that lost its ticket is blocked":
  fires:
    given:
      - LacksTicket: {resource: db, ticket: site, role: PROMOTED, policy: freeze, revoked: true}
      - Active: [db, n1, PROMOTED]
    concludes: [{Blocked: [db, the loss of its ticket]}]
  silent:
    - changed: {LacksTicket: {revoked: false}}
    - changed: {LacksTicket: {policy: stop}}
    - changed: {Active: {role: UNPROMOTED}}
    - changed: {Active: {resource: other}}

"The later members of a group stop with one that is stopped instead of a fencing":
  fires:
    given:
      - StopsInsteadOfFencing: [ip, vm]
      - GroupMember: [site, web, ip, 1]
    concludes:
      - StopsInsteadOfFencing: [web, vm]
  silent:
    - changed: {GroupMember: {previous: disk}}
