"A policy cannot hold a resource that an operator stops":
  fires:
    given:
      - HoldMayYield: web
      - TargetRole: [web, STOPPED]
    concludes:
      - HoldLimit: [web, false]
  silent:
    - changed: {TargetRole: {role: STARTED}}
    - changed: {TargetRole: {resource: db}}

"A policy cannot hold the role of an instance that an operator demotes":
  fires:
    given:
      - HoldMayYield: db
      - TargetRole: [db, UNPROMOTED]
    concludes:
      - HoldLimit: [db, true]
  silent:
    - changed: {TargetRole: {role: PROMOTED}}

"A policy cannot hold a resource on a node that shuts down":
  fires:
    given: [{HoldMayYield: web}, {Active: [web, n1, STARTED]}, {ShutdownRequested: n1}]
    concludes: [{HoldLimit: [web, false]}]
  silent:
    - without: HoldMayYield
    - changed: {ShutdownRequested: n2}

"A policy cannot hold a connection that has to stay stopped":
  fires:
    given:
      - HoldMayYield: far
      - RemoteConnection: [far, far]
      - RoleLimit: [far, STOPPED, its node is shutting down]
    concludes:
      - HoldLimit: [far, false]
  silent:
    - changed: {RoleLimit: {resource: web}}

"A policy cannot hold a signer that has detected another signer":
  fires:
    given:
      - HoldMayYield: peer
      - Resource: peer
      - OtherSignerDetected: [peer, n1]
    concludes:
      - HoldLimit: [peer, false]
  silent:
    - changed: {OtherSignerDetected: {resource: other}}

"A policy cannot hold a resource that multiple-active stops":
  fires:
    given:
      - HoldMayYield: web
      - AllCopiesStop: web
    concludes:
      - HoldLimit: [web, false]
  silent:
    - changed: {AllCopiesStop: db}

"A policy cannot hold a resource that may not run without its ticket":
  fires:
    given:
      - HoldMayYield: web
      - LacksTicket: {resource: web, ticket: site, policy: demote, revoked: true}
      - Active: [web, n1, STARTED]
    concludes: [{HoldLimit: [web, false]}]
  silent:
    - without: HoldMayYield
    - without: Active
    - changed: {LacksTicket: {resource: mail}}
    - changed: {LacksTicket: {role: PROMOTED}}

"A policy cannot hold a promoted instance that lacks the ticket for its role":
  fires:
    given:
      - HoldMayYield: db
      - Active: [db, n1, PROMOTED]
      - TicketNeed: {id: c, resource: db-clone, role: PROMOTED, ticket: site}
      - TicketUnusable: [site, true]
      - Resource: {id: db, parent: db-clone, outermost: db-clone}
    concludes: [{HoldLimit: [db, false]}]
  silent:
    - without: HoldMayYield
    - changed: {Active: {role: UNPROMOTED}}
    - changed: {TicketNeed: {resource: other-clone}}
    - changed: {TicketUnusable: {ticket: other}}

"A policy cannot hold a promoted instance that no-quorum-policy demotes":
  fires:
    given: [{HoldMayYield: db}, {Active: [db, n1, PROMOTED]}, {QuorumPolicy: demote}]
    concludes: [{HoldLimit: [db, false]}]
  silent:
    - without: HoldMayYield
    - changed: {Active: {role: UNPROMOTED}}
    - changed: {QuorumPolicy: ignore}

"A policy cannot hold a resource that is no longer configured":
  fires:
    given: [{HoldMayYield: web}, {Resource: {id: web, removed: true}}]
    concludes: [{HoldLimit: [web, false]}]
  silent:
    - without: HoldMayYield
    - changed: {Resource: {removed: false}}

"A policy cannot hold more promoted instances than promoted-max allows":
  fires:
    given:
      - HoldMayYield: "db:0"
      - Resource: {id: "db:0", baseName: db, parent: db-clone, outermost: db-clone}
      - Resource: {id: "db:1", baseName: db, parent: db-clone, outermost: db-clone}
      - Active: ["db:0", n1, PROMOTED]
      - Active: ["db:1", n2, PROMOTED]
      - CloneOptions: {resource: db-clone, promotedMax: 1}
    concludes: [{HoldLimit: ["db:0", true]}]
  silent:
    - without: HoldMayYield
    - changed: {CloneOptions: {promotedMax: 2}}
    - changed: {CloneOptions: {resource: other-clone}}
    - with: {RightfullyPromoted: "db:0"}

"A healthy held instance is rightfully promoted on the node to which the cluster gave the role":
  fires:
    given:
      - HoldMayYield: "db:0"
      - Active: ["db:0", n1, PROMOTED]
      - Resource: {id: "db:0", baseName: db, instance: 0, parent: dbs, outermost: dbs}
      - LastLocation: [db, PROMOTED, n1, 0]
      - CloneOptions: {resource: dbs, promotedMax: 1}
    concludes:
      - RightfullyPromoted: "db:0"
  silent:
    - changed: {LastLocation: {node: n2}}
    - changed: {CloneOptions: {promotedMax: 0}}
    - with: {Failed: "db:0"}

"If the role has no single node, the healthy held instances are rightfully promoted unless they are too many":
  fires:
    given:
      - HoldMayYield: "db:0"
      - Active: ["db:0", n1, PROMOTED]
      - Resource: {id: "db:0", baseName: db, instance: 0, parent: dbs, outermost: dbs}
      - CloneOptions: {resource: dbs, promotedMax: 1}
    concludes:
      - RightfullyPromoted: "db:0"
  silent:
    - with: {LastLocation: [db, PROMOTED, n2, 0]}
    - changed: {CloneOptions: {promotedMax: 0}}
    - with: {Failed: "db:0"}

"A policy cannot hold more instances on a node than clone-node-max allows":
  fires:
    given:
      - HoldMayYield: "db:1"
      - HoldMayYield: "db:0"
      - Resource: {id: "db:0", baseName: db, instance: 0, parent: dbs, outermost: dbs}
      - Resource: {id: "db:1", baseName: db, instance: 1, parent: dbs, outermost: dbs}
      - Active: ["db:0", n1, STARTED]
      - Active: ["db:1", n1, STARTED]
      - CloneOptions: {resource: dbs, nodeMax: 1}
    concludes:
      - HoldLimit: ["db:1", false]
  silent:
    - changed: {CloneOptions: {nodeMax: 2}}

"A policy cannot hold more promoted instances on a node than promoted-node-max allows":
  fires:
    given:
      - HoldMayYield: "db:1"
      - HoldMayYield: "db:0"
      - Resource: {id: "db:0", baseName: db, instance: 0, parent: dbs, outermost: dbs}
      - Resource: {id: "db:1", baseName: db, instance: 1, parent: dbs, outermost: dbs}
      - Active: ["db:0", n1, PROMOTED]
      - Active: ["db:1", n1, PROMOTED]
      - CloneOptions: {resource: dbs, promotedNodeMax: 1}
    concludes:
      - HoldLimit: ["db:1", true]
  silent:
    - changed: {CloneOptions: {promotedNodeMax: 2}}

"A policy cannot hold a resource where it has failed and is banned":
  fires:
    given: [{HoldMayYield: web}, {Failed: web}, {Active: [web, n1, STARTED]}, {Resource: web}, {Ban: [web, n1, a failed start]}]
    concludes: [{HoldLimit: [web, false]}]
  silent:
    - without: HoldMayYield
    - without: Failed
    - changed: {Ban: {node: n2}}

"A policy cannot hold a member of a group that a failed member makes leave its node":
  fires:
    given:
      - HoldMayYield: web
      - GroupMember: {group: site, member: ip}
      - GroupMember: [site, web, ip, 1]
      - LeadingMember: [site, ip]
      - LastLocation: [web, STARTED, n1, 0]
      - TotalFailCount: [ip, n1, 3]
      - Ban: [ip, n1, its failures]
    concludes: [{HoldLimit: [web, false]}]
  silent:
    - without: HoldMayYield
    - without: TotalFailCount
    - changed: {LastLocation: {node: n2}}
    - changed: {Ban: {node: n2}}
    - with: {Active: [web, n2, STARTED]}

"A policy cannot hold a stopped resource whose node shuts down, or is closed to it by failures":
  fires:
    given:
      - HoldMayYield: web
      - LastLocation: [web, STARTED, n1, 0]
      - TotalFailCount: [web, n1, 3]
      - Ban: [web, n1, migration-threshold]
    concludes:
      - HoldLimit: [web, false]
  silent:
    - with: {Active: [web, n1, STARTED]}
    - changed: {Ban: {node: n2}}

"A policy cannot hold a resource on a node that a failure has put into standby":
  fires:
    given:
      - HoldMayYield: web
      - Active: [web, n1, STARTED]
      - Standby: [n1, true]
    concludes:
      - HoldLimit: [web, false]
  silent:
    - changed: {Standby: {byFailure: false}}

"A policy cannot hold a failed resource that may start nowhere":
  fires:
    given:
      - HoldMayYield: web
      - Failed: web
      - Resource: web
      - RoleLimit: [web, STOPPED, a failure with on-fail stop]
    concludes:
      - HoldLimit: [web, false]
  silent:
    - changed: {RoleLimit: {role: UNPROMOTED}}

"A policy cannot hold the role of a failed instance that may not be promoted":
  fires:
    given:
      - HoldMayYield: db
      - Failed: db
      - RoleLimit: [db, UNPROMOTED, a failed promotion]
    concludes:
      - HoldLimit: [db, true]
  silent:
    - changed: {RoleLimit: {resource: other}}
