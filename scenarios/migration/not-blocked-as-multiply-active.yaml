# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: not-blocked-as-multiply-active
about: >
  A new leader decides between the halves of a live migration. The machine counts as active on both nodes, but multiple-
  active block does not apply.
cluster:
  options: {fencing-enabled: false}
  nodes: [a, b, c]
  resources:
    - {primitive: vm, agent: "ocf:pacemaker:Dummy", options: {allow-migrate: true, multiple-active: block}, operations: {monitor: 10s}}
    - {primitive: clock, agent: "ocf:pacemaker:Dummy", options: {target-role: Stopped}}
  constraints:
    - {locate: vm, on: a, score: 10}
always:
  - never-active-twice: vm
steps:
  - then:
      - {runs: vm, on: a}
  - step: the start of clock marks the first half of the migration
    when:
      - resource-options: {resource: clock, values: {target-role: Started}}
      - add-constraint: {locate: vm, on: b, score: 100, id: vm-to-b}
      - during:
          action: start clock
          event:
            - leader: changes
    then:
      - never: [start vm, stop vm on b]
      - {runs: vm, on: b}
      - {resource: vm, is: managed}
