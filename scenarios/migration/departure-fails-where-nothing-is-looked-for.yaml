# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: departure-fails-where-nothing-is-looked-for
about: >
  A live migration fails on its source. Without startup probes, nothing is known about the target. The virtual machine
  is stopped on both nodes, and then started on the target.
cluster:
  options: {fencing-enabled: false, enable-startup-probes: false}
  nodes: [a, b]
  resources:
    - primitive: vm
      agent: ocf:pacemaker:Dummy
      options: {allow-migrate: true}
      operations: {monitor: 10s}
  constraints:
    - {locate: vm, on: a, score: 10}
always:
  - never-active-twice: vm
steps:
  - then:
      - {runs: vm, on: a}
  - when:
      - fails: {resource: vm, operation: migrate_to, on: a}
      - standby: a
    then:
      - in-order: [stop vm on a, start vm on b]
      - never: migrate vm on b
      - {runs: vm, on: b}
