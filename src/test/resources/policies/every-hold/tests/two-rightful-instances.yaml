scenario: two-rightful-instances
about: An instance that has promoted itself is demoted. The rightful ones keep their hold, even on a node in standby.
cluster:
  options: {fencing-enabled: false}
  nodes: [a, b, c]
  resources:
    - clone: db
      options: {promotable: true, promoted-max: 2}
      of: {primitive: held, agent: "ocf:pacemaker:Stateful", operations: {monitor: 10s}}
  constraints:
    - {locate: db, on: a, role: Promoted, score: 200}
    - {locate: db, on: b, role: Promoted, score: 100}
steps:
  - then:
      - {runs: db, on: [a, b], role: Promoted}
  - when:
      - cluster-options: {x-hold: Stays}
      - standby: a
      - fails: {resource: held, operation: monitor, on: c, code: 8}
    then:
      - happens: demote held on c
      - never: demote held on a
      - {runs: db, on: [a, b], role: Promoted}
