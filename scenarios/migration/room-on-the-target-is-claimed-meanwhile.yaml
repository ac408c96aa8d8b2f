# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: room-on-the-target-is-claimed-meanwhile
about: >
  A resource with a higher priority claims the target of a running live migration. It starts there only after the
  machine has arrived and left again.
cluster:
  options: {fencing-enabled: false, placement-strategy: utilization}
  nodes: {a: {utilization: {memory: 8}}, b: {utilization: {memory: 8}}}
  resources:
    - {primitive: vm, agent: "ocf:pacemaker:Dummy", options: {allow-migrate: true}, utilization: {memory: 6}}
    - primitive: db
      agent: ocf:pacemaker:Dummy
      options: {target-role: Stopped, priority: 10}
      utilization: {memory: 6}
    - {primitive: clock, agent: "ocf:pacemaker:Dummy", options: {target-role: Stopped}}
  constraints:
    - {locate: vm, on: a, score: 10}
    - {locate: db, on: b, score: INFINITY}
always:
  - never-active-twice: vm
  - never-together: [vm, db]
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
            - resource-options: {resource: db, values: {target-role: Started}}
    then:
      - never: start vm
      - {runs: vm, on: a}
      - {runs: db, on: b}
