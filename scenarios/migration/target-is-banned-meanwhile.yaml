# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: target-is-banned-meanwhile
about: >
  A virtual machine is banned from its target during the first half of its live migration. It arrives, and migrates back
  without a restart. Later, the target enters standby during the second half, and the machine migrates on to a third
  node.
cluster:
  options: {fencing-enabled: false}
  nodes: [a, b, c]
  resources:
    - {primitive: vm, agent: "ocf:pacemaker:Dummy", options: {allow-migrate: true}, operations: {monitor: 10s}}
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
            - add-constraint: {locate: vm, on: b, score: -INFINITY, id: vm-not-on-b}
    then:
      - in-order: [migrate vm on b, stop vm on a, migrate vm on a, stop vm on b]
      - happens: monitor vm on a
      - never: start vm
      - {runs: vm, on: a}
  - when:
      - remove-constraint: vm-not-on-b
      - add-constraint: {locate: vm, on: c, score: 50}
      - during: {action: migrate vm on b, event: {standby: b}}
    then:
      - in-order: [migrate vm on b, stop vm on a, migrate vm on c, stop vm on b]
      - never: start vm
      - {runs: vm, on: c}
