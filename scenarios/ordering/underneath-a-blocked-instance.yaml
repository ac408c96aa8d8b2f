# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: underneath-a-blocked-instance
about: >
  An instance of a clone is blocked. What must stop after it stays on that node, but stops on the others.
cluster:
  options: {fencing-enabled: false}
  nodes: [a, b]
  resources:
    - {clone: disks, of: {primitive: disk, agent: "ocf:pacemaker:Dummy"}}
    - {clone: shares, of: {primitive: share, agent: "ocf:pacemaker:Dummy", operations: {monitor: {interval: 10s, on-fail: block}}}}
  constraints:
    - {order: [disks, shares]}
steps:
  - then:
      - {runs: shares, on: [a, b]}
  - when:
      - fails: {resource: share, operation: monitor, on: a}
    then:
      - never: stop share
  - when:
      - resource-options: {resource: disks, values: {target-role: Stopped}}
    then:
      - in-order: [stop share on b, stop disk on b]
      - {runs: disks, on: a}
