"What another resource provides when it starts is not missing":
  fires:
    given: [{FailedExamination: &onDisk {resource: web, node: n2, kind: UNIT, provider: disk}}]
    concludes: [{ExcusedExamination: [*onDisk, it comes with disk]}]
  silent:
    - changed: {FailedExamination: {provider: ""}}

"A failed examination counts against readiness":
  fires:
    given: [{FailedExamination: &failed {resource: web, node: n2, kind: UNIT}}]
    concludes: [{ExaminationObstacle: [*failed]}]
  silent:
    - changed: {FailedExamination: {notice: true}}
    - with: {ExcusedExamination: [*failed, it comes with disk]}

"A failed examination is a problem, unless its service is not meant to run on that node":
  fires:
    given: [{FailedExamination: &counted {resource: web, node: n2, kind: UNIT}}, {ExaminationObstacle: [*counted]}]
    concludes: [{ExaminationProblem: [*counted]}]
  silent:
    - with: {ConfiguredPrimitive: {name: web, options: {target-role: Stopped}}}

"A notice of an examination is a problem":
  fires:
    given: [{FailedExamination: &notice {resource: db, node: n2, kind: VALIDATION, notice: true}}]
    concludes: [{ExaminationProblem: [*notice]}]
  silent:
    - changed: {FailedExamination: {notice: false}}
    - with: {ExcusedExamination: [*notice, it comes with disk]}

"A node is no backup for a service that is banned from it":
  fires:
    given:
      - Node: n2
      - FailedExamination: {resource: web, node: n2, kind: UNIT}
      - LocationPreference: {resource: web, node: n2, score: -INFINITY}
      - Resource: {id: web, outermost: shop}
    concludes: [{NoBackupNode: [shop, n2]}]
  silent:
    - changed: {LocationPreference: {score: -100}}
    - changed: {LocationPreference: {role: PROMOTED}}

"With symmetric-cluster off, a node that no constraint allows is no backup":
  fires:
    given:
      - FailedExamination: {resource: web, node: n2, kind: UNIT}
      - ClusterOption: [symmetric-cluster, "false"]
      - Resource: {id: web, outermost: shop}
    concludes: [{NoBackupNode: [shop, n2]}]
  silent:
    - with: {LocationPreference: {resource: web, node: n2, score: 0}}

"A node that is no backup for a service is none for those that must run with it":
  fires:
    given:
      - NoBackupNode: [db, n2]
      - Resource: {id: db, outermost: db}
      - Resource: {id: web, outermost: shop}
      - ColocationPair: {dependent: web, primary: db, nodeAttribute: "#uname", score: INFINITY}
    concludes: [{NoBackupNode: [shop, n2]}]
  silent:
    - changed: {ColocationPair: {score: 100}}
    - changed: {ColocationPair: {dependentRole: PROMOTED}}
