"A database that fails after its promotion in a switchover is promoted on no other node":
  fires:
    given:
      - LocationPreference: {id: amended--primary-dbs-on-n2, resource: dbs, node: n2}
      - Resource: {id: "db:0", baseName: db, outermost: dbs}
      - LastLocation: [db, PROMOTED, n2, 101]
      - CountedFailure: [db, db, n2, demote, 100]
      - Online: n1
    concludes: [{PromotionScoreOnNode: [dbs, n1, -INFINITY, newer data on the target of the switchover]}]
  silent:
    - changed: {LocationPreference: {id: amended-dbs-on-n2}}
    - changed: {LastLocation: {node: n1}}
    - changed: {CountedFailure: {time: 99}}
    - changed: {CountedFailure: {operation: promote}}
    - changed: {CountedFailure: {node: n1}}
    - with: {Active: ["db:0", n1, PROMOTED]}
