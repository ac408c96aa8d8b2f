# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: members-of-a-group
about: >
  A member of a promotable group is demoted and promoted again when the member before it is.
cluster:
  options: {fencing-enabled: false}
  nodes: [a, b]
  resources:
    - clone: dbs
      options: {promotable: true}
      of:
        group: stack
        members:
          - {primitive: disk, agent: "ocf:pacemaker:Stateful", operations: {monitor: {interval: 10s, role: Promoted, on-fail: demote}}}
          - {primitive: db, agent: "ocf:pacemaker:Stateful"}
steps:
  - when:
      - reports: {node: a, name: master-disk, value: 10}
      - reports: {node: a, name: master-db, value: 10}
    then:
      - in-order: [promote disk on a, promote db on a]
  - when:
      - fails: {resource: disk, operation: monitor, on: a, times: 1}
    then:
      - in-order: [demote db on a, demote disk on a, promote disk on a, promote db on a]
      - never: [stop disk, stop db]
