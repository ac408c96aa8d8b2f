# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: group-stays-after-all
about: >
  The target enters standby while the first member of a group migrates to it. The other member stays on the source, so the
  arrival would split the group. The first member is stopped on both nodes, and started on the source.
cluster:
  options: {fencing-enabled: false}
  nodes: [a, b]
  resources:
    - group: site
      members:
        - {primitive: vm1, agent: "ocf:pacemaker:Dummy", options: {allow-migrate: true}}
        - {primitive: vm2, agent: "ocf:pacemaker:Dummy", options: {allow-migrate: true}}
    - primitive: clock
      agent: ocf:pacemaker:Dummy
      options: {target-role: Stopped}
      operations: {monitor: {interval: 10s, enabled: false}}
  constraints:
    - {locate: site, on: a, score: 10}
    - {locate: clock, on: a, score: 10}
steps:
  - then:
      - {runs: site, on: a}
  - step: the start of clock marks the first half of the migration
    when:
      - resource-options: {resource: clock, values: {target-role: Started}}
      - add-constraint: {locate: site, on: b, score: 100}
      - during: {action: start clock, event: {standby: b}}
    then:
      - in-order: [stop vm1 on b, start vm1 on a]
      - {runs: site, on: a}
