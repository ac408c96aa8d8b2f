"The cluster remembers since when a member has lacked the clients' network":
  fires:
    given: [{ClientNetworkLost: n1}]
    concludes: [{ConditionHolds: ["#without-client-network", n1]}]
  silent:
    - without: ClientNetworkLost

"A service is stranded if it runs, or is promoted, on a member without the clients' network":
  fires:
    given:
      - ClientNetworkLost: n1
      - LastLocation: [db, PROMOTED, n1, 0]
      - Resource: {id: "db:0", baseName: db, kind: PRIMITIVE, outermost: dbs, standard: ocf}
      - Active: ["db:0", n1, PROMOTED]
    concludes: [{StrandedService: [dbs, db, n1]}]
  silent:
    - changed: {Active: ["db:0", n1, UNPROMOTED]}
    - changed: {ClientNetworkLost: n2}
    - changed: {Resource: {id: "db:0", baseName: db, kind: PRIMITIVE, outermost: dbs, standard: stonith}}

"A stranded service is stranded with itself":
  fires:
    given: [{StrandedService: [web, web, n1]}]
    concludes: [{StrandedWith: [web, web]}]
  silent:
    - without: StrandedService

"Stranded services that must share a node move only together":
  fires:
    given:
      - StrandedWith: [web, web]
      - Resource: {id: web, outermost: web}
      - Resource: {id: db, outermost: db}
      - ColocationPair: {dependent: web, primary: db, score: INFINITY}
      - StrandedService: [db, db, n1]
    concludes: [{StrandedWith: [web, db]}]
  silent:
    - changed: {ColocationPair: {dependent: web, primary: db, score: 100}}
    - without: StrandedService

"A stranded service may move to a member that has kept the clients' network throughout, and is ready for it":
  fires:
    given:
      - StrandedService: [web, web, n1]
      - TrueSince: ["#without-client-network", n1, 1000, 0]
      - ClientNetworkWorks: [n2, n1, true]
      - Usable: n2
    concludes: [{Refuge: [web, n1, n2]}]
  silent:
    - changed: {ClientNetworkWorks: [n2, n1, false]}
    - changed: {ClientNetworkWorks: [n2, n3, true]}
    - without: Usable
    - with: [{StrandedWith: [web, db]}, {UnfitRefuge: [db, n2]}]

"A service that leaves a member without the clients' network avoids it, and all others to which it may not move":
  fires:
    given: [{Refuge: [web, n1, n2]}, {Node: {id: n1}}]
    concludes: [{AvoidsNode: [web, n1, "the loss of the clients' network"]}]
  silent:
    - changed: {Node: {id: n2}}

"The cluster remembers which services leave a member without the clients' network":
  fires:
    given: [{StrandedService: [site, web, n1]}, {Refuge: [site, n1, n2]}]
    concludes: [{ConditionHolds: ["#evacuating-n1", web]}]
  silent:
    - without: Refuge

"A service is evacuated from when it has left a member without the clients' network until its next move":
  fires:
    given:
      - TrueSince: ["#evacuating-n1", web, 1000, 0]
      - Node: {id: n1}
      - LastLocation: [web, STARTED, n2, 1000]
      - PastMove: [web, STARTED, n1, n2, 1000, PLACEMENT, 1]
      - Resource: {id: web, baseName: web, kind: PRIMITIVE, outermost: site}
    concludes: [{Evacuated: [site, web, n1]}, {ConditionHolds: ["#evacuated-n1", web]}]
  silent:
    - changed: {PastMove: [web, STARTED, n1, n2, 1000, PLACEMENT, 2]}
    - with: {Active: [web, n1, STARTED]}
    - without: TrueSince

"An evacuated service completes its move, unless its handover is overdue":
  fires:
    given:
      - Evacuated: [peer, peer, n1]
      - LastLocation: [peer, STARTED, n1, 0]
      - ClientNetworkWorks: [n2, n1, true]
      - CurrentTime: 1050
    concludes: [{Refuge: [peer, n1, n2]}]
  silent:
    - with: [{Signer: {resource: peer, outermost: peer}}, {HandoverState: [peer, n2, false, false, 990000, 0, false, 0]}]
    - changed: {LastLocation: [peer, STARTED, n2, 0]}

"An evacuated service prefers its new node":
  fires:
    given:
      - Evacuated: [site, web, n1]
      - LastLocation: [web, STARTED, n2, 0]
      - Resource: {id: web, baseName: web}
      - Active: [web, n2, STARTED]
    concludes: [{PrefersNode: [site, n2, 20000, "an earlier loss of the clients' network"]}]
  silent:
    - without: Active

"An evacuated service does not return while its former node lacks the clients' network":
  fires:
    given:
      - Evacuated: [dbs, db, n1]
      - ClientNetworkWorks: [n2, n1, true]
      - LastLocation: [db, PROMOTED, n2, 0]
      - Resource: {id: "db:1", baseName: db}
      - Active: ["db:1", n2, PROMOTED]
    concludes: [{AvoidsNode: [dbs, n1, "the loss of the clients' network"]}]
  silent:
    - without: ClientNetworkWorks
    - with: {Failed: {resource: "db:1", node: n2}}

"An ordinary service does not start on a member without the clients' network while another one has it":
  fires:
    given:
      - ClientNetworkLost: n1
      - ClientNetworkWorks: [n2, n1, false]
      - Resource: {id: web, parent: "", kind: PRIMITIVE, outermost: web, standard: ocf}
    concludes: [{AvoidsNode: [web, n1, "the loss of the clients' network"]}]
  silent:
    - without: ClientNetworkWorks
    - with: {StrandedService: [web, web, n1]}
    - with: {Active: [web, n1, STARTED]}
    - with: {Signer: {resource: web, outermost: web}}
    - with:
        - Resource: {id: dbs, kind: CLONE, outermost: dbs}
        - ColocationPair: {dependent: web, primary: dbs, primaryRole: PROMOTED, score: INFINITY}
