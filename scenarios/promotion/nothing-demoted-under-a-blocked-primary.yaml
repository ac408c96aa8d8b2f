# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: nothing-demoted-under-a-blocked-primary
about: >
  An instance cannot be demoted, and is blocked. The promoted instance that it needs keeps its role.
cluster:
  options: {fencing-enabled: false}
  nodes: [a, b]
  resources:
    - {clone: disks, options: {promotable: true}, of: {primitive: disk, agent: "ocf:pacemaker:Stateful"}}
    - clone: db
      options: {promotable: true}
      of: {primitive: replica, agent: "ocf:pacemaker:Stateful", operations: [{operation: demote, on-fail: block}]}
  constraints:
    - {locate: disks, on: a, score: 20, role: Promoted}
    - {locate: db, on: a, score: 20, role: Promoted}
    - {order: [promote disks, promote db]}
steps:
  - then:
      - {runs: db, on: a, role: Promoted}
  - when:
      - fails: {resource: replica, operation: demote, on: a, times: always}
      - standby: a
    then:
      - never: [demote disks, promote disks]
