"The checks of an instance have passed if its node has reported that since the instance started":
  fires:
    given:
      - RunningInstance: ["db:0", n1]
      - Resource: {id: "db:0", failCountName: db, options: {drover-check.up.command: "true"}}
      - NodeAttribute: [n1, "#check-passed-db", "100"]
    concludes: [{PassingInstance: ["db:0", n1, true]}]
  silent:
    - with: {NodeAttribute: [n1, "#check-outdated-db", "100"]}
    - changed: {NodeAttribute: {node: n2}}

"An instance whose checks have not passed is promoted after those whose checks have":
  fires:
    given: [{Resource: {id: "db:0", kind: PRIMITIVE, promotable: true, options: {drover-check.up.command: "true"}}}, {Node: n1}]
    concludes: [{LimitedReadiness: ["db:0", n1, UNCHECKED, checks that have not passed]}]
  silent:
    - with: {PassingInstance: ["db:0", n1, true]}
    - with: {RunningInstance: ["db:0", n1, true]}
    - changed: {Resource: {options: {drover-check.up.command: "true", drover-check.up.role: Promoted}}}

"A promoted instance whose checks keep failing since its start gives way to one whose checks pass":
  fires:
    given:
      - RunningInstance: ["db:0", n1, true]
      - Resource: {id: "db:0", failCountName: db, options: {drover-check.up.command: "true"}}
      - NodeAttribute: [n1, "#check-failing-db", "100"]
    concludes: [{LimitedReadiness: ["db:0", n1, PROMOTED_WITHOUT_SERVING, checks that have not passed]}]
  silent:
    - with: {PassingInstance: ["db:0", n1, false]}
    - changed: {RunningInstance: {holdsRole: false}}
    # a member of 0.4.0 reports no such failures
    - without: NodeAttribute
