# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: underneath-a-blocked-resource
about: >
  A resource that needs the promoted instance is blocked. That instance is neither demoted nor stopped, and no other is
  promoted.
cluster:
  options: {fencing-enabled: false}
  nodes: [a, b]
  resources:
    - {clone: disks, options: {promotable: true}, of: {primitive: disk, agent: "ocf:pacemaker:Stateful"}}
    - {primitive: mount, agent: "ocf:pacemaker:Dummy", operations: {monitor: {interval: 10s, on-fail: block}}}
  constraints:
    - {order: [promote disks, start mount]}
    - {locate: mount, on: a, score: 50}
steps:
  - when:
      - reports: {node: a, name: master-disk, value: 10}
      - reports: {node: b, name: master-disk, value: 5}
    then:
      - {runs: mount, on: a}
  - when:
      - fails: {resource: mount, operation: monitor, on: a}
      - standby: a
    then:
      - never: [demote disk, stop disk, promote disk]
