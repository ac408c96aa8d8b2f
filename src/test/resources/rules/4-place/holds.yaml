"A held resource keeps its node unless its hold is lifted":
  fires:
    given:
      - Stays: [web, a backup]
    concludes:
      - KeepsNode: web
  silent:
    - with: {HoldLifted: web}

"Only a policy's hold yields to limits":
  fires:
    given:
      - HeldByPolicy: web
    concludes:
      - HoldMayYield: web
  silent:
    - without: HeldByPolicy

"A limit lifts a policy's hold":
  fires:
    given:
      - HoldLimit: [web, false]
      - HoldMayYield: web
    concludes:
      - HoldLifted: web
  silent:
    - changed: {HoldLimit: {onlyRole: true}}

"A limit of the role leaves a held instance only its node":
  fires:
    given:
      - HoldLimit: [db, true]
      - HoldMayYield: db
    concludes:
      - RoleReleased: db
  silent:
    - changed: {HoldLimit: {onlyRole: false}}

"A held resource that has stopped may restart where it ran last":
  fires:
    given:
      - HoldMayYield: web
      - LastLocation: [web, STARTED, n1, 0]
    concludes:
      - MayRestartOn: [web, n1]
  silent:
    - with: {Active: [web, n1, STARTED]}
    - with: {HoldLimit: [web, false]}

"A held instance that has stopped may restart where its clone has run":
  fires:
    given:
      - HoldMayYield: "db:0"
      - Resource: {id: "db:0", failCountName: db, anonymous: true}
      - LastStart: [db, n1, 0]
    concludes:
      - MayRestartOn: ["db:0", n1]
  silent:
    - with: {Active: ["db:0", n1, STARTED]}
    - with: {HoldLimit: ["db:0", false]}
    - changed: {Resource: {anonymous: false}}

"A hold restricts only the node of a resource that may restart":
  fires:
    given:
      - MayRestartOn: [web, n1]
      - Stays: [web, a backup]
    concludes:
      - HoldLifted: web
      - RestartsOnlyOn: [web, n1, a backup]
  silent:
    - changed: {Stays: {resource: db}}

"The group of a held member that may restart starts on no other node":
  fires:
    given:
      - MayRestartOn: [web, n1]
      - Stays: [web, a backup]
      - GroupMember: {group: site, member: ip}
      - GroupMember: [site, web, ip, 1]
      - LeadingMember: [site, ip]
    concludes:
      - RestartsOnlyOn: [ip, n1, a backup]
  silent:
    - with: [{Active: [ip, n2, STARTED]}, {Online: n2}]

"A held instance may regain the promoted role while that is vacant":
  fires:
    given:
      - HoldMayYield: "db:0"
      - Active: ["db:0", n1, UNPROMOTED]
      - Resource: {id: "db:0", baseName: db, parent: dbs, promotable: true}
      - CloneOptions: {resource: dbs, promotedMax: 1}
      - LastLocation: [db, PROMOTED, n1, 0]
    concludes:
      - RoleReleased: "db:0"
  silent:
    - changed: {LastLocation: {node: n2}}
    - with: [{Resource: {id: "db:1", baseName: db}}, {Active: ["db:1", n2, PROMOTED]}]

"With stop-all-resources on, nothing is placed":
  fires:
    given: [{ClusterOption: [stop-all-resources, true]}, {Resource: web}]
    concludes: [{MustNotBePlaced: [web, stop-all-resources]}]
  silent:
    - changed: {ClusterOption: [stop-all-resources, false]}
    - changed: {Resource: {kind: GROUP}}
    - with: {ManagementSuspended: web}
    - with: {HeldWithoutFencing: web}
