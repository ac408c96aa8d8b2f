"With loss-policy fence, a node where a resource is active in a role that lost its ticket is unclean":
  fires:
    given:
      - LacksTicket: {resource: db, ticket: site, role: PROMOTED, policy: fence, revoked: true}
      - Active: [db, n1, PROMOTED]
    concludes: [{Unclean: [n1, deadman ticket was lost, 1000001, false]}]
  silent:
    - changed: {LacksTicket: {revoked: false}}
    - changed: {LacksTicket: {policy: stop}}
    - changed: {Active: {role: UNPROMOTED}}
    - changed: {Active: {resource: other}}
    - with: {StopsInsteadOfFencing: [db, n1]}

"With loss-policy fence, the resource that hosts a guest node is recovered if a resource there lost its ticket":
  fires:
    given:
      - LacksTicket: {resource: db, ticket: site, role: PROMOTED, policy: fence, revoked: true}
      - Active: [db, vm, PROMOTED]
      - RemoteConnection: [vm, vm]
      - RunsInside: [vm, machine]
    concludes: [{RecoverForGuestNode: [machine, vm]}]
  silent:
    - changed: {LacksTicket: {revoked: false}}
    - changed: {LacksTicket: {policy: stop}}
    - changed: {Active: {role: UNPROMOTED}}
    - changed: {Active: {node: n1}}
    - with: {Failed: [machine, n1]}
    - with: {MayNotRecover: machine}
