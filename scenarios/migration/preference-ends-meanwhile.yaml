# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: preference-ends-meanwhile
about: >
  The preference that began a live migration is removed during its first half. The machine arrives, and then stays there
  by its stickiness.
cluster:
  options: {fencing-enabled: false}
  nodes: [a, b, c]
  resources:
    - {primitive: vm, agent: "ocf:pacemaker:Dummy", options: {allow-migrate: true, resource-stickiness: 50}, operations: {monitor: 10s}}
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
            - remove-constraint: vm-to-b
    then:
      - never: [start vm, migrate vm on a]
      - {runs: vm, on: b}
