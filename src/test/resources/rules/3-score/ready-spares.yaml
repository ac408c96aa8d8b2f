"A promoted instance keeps its role until its successor runs":
  fires:
    given: [{RunningInstance: ["db:0", n1, true]}]
    concludes: [{AwaitsSuccessor: ["db:0", an unfinished start]}]
  silent:
    - changed: {RunningInstance: {holdsRole: false}}

"A service with role commands is promoted where it runs, rather than where it has to start":
  fires:
    given: [{Resource: {id: "db:0", kind: PRIMITIVE, promotable: true, options: {drover-role.query: role}}}, {Node: n1}]
    concludes: [{LimitedReadiness: ["db:0", n1, NOT_RUNNING, an unfinished start]}]
  silent:
    - with: {RunningInstance: ["db:0", n1]}
    - changed: {Resource: {options: {}}}

"A service with role commands is not promoted again where it keeps failing, unless it is pinned there":
  fires:
    given:
      - RunningInstance: ["db:0", n1, false]
      - Resource: {id: "db:0", failCountName: db, outermost: dbs, options: {drover-role.query: role}}
      - TotalFailCount: ["db:0", n1, 2]
    concludes: [{LimitedReadiness: ["db:0", n1, UNRELIABLE, repeated failures]}]
  silent:
    - changed: {TotalFailCount: {count: 1}}
    - with: {RoleFailCount: [db, n1, demote, 1]}
    - changed: {RunningInstance: {holdsRole: true}}
    - changed: {Resource: {options: {}}}
    - with: {PromotionScoreOnNode: [dbs, n1, 1000000]}

"An instance whose promotion has failed twice leaves the role to a healthy one, even if it is pinned there":
  fires:
    given:
      - Resource: {id: "db:0", kind: PRIMITIVE, promotable: true, failCountName: db, baseName: db}
      - CurrentFailCount: [db, n1, 2]
      - RoleFailCount: [db, n1, promote, 2]
    concludes: [{LimitedReadiness: ["db:0", n1, CANNOT_BE_PROMOTED, failed promotions]}]
  silent:
    - changed: {RoleFailCount: {count: 1}}
    - with: {RunningInstance: ["db:0", n1, true]}
    - with:
        - LastLocation: [db, PROMOTED, n1, 100]
        - RoleFailCount: [db, n2, promote, 2]
        - CountedFailure: [db, db, n1, promote, 50]
        - CountedFailure: [db, db, n2, promote, 200]
