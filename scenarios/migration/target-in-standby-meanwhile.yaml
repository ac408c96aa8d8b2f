# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: target-in-standby-meanwhile
about: >
  The target of a running migration is put into standby. What the machine needs there stops only when the machine has left again.
cluster:
  nodes: [a, b]
  resources:
    - {primitive: fencer, agent: "stonith:fence_dummy"}
    - {clone: storage, of: {primitive: disk, agent: "ocf:pacemaker:Dummy"}}
    - {primitive: machine, agent: "ocf:heartbeat:VirtualDomain", options: {allow-migrate: true}}
    - {primitive: clock, agent: "ocf:pacemaker:Dummy", options: {target-role: Stopped}}
  constraints:
    - {locate: clock, on: a, score: 10}
    - {locate: machine, on: a, score: 10}
    - {order: [storage, machine]}
steps:
  - then:
      - {runs: machine, on: a}
  - step: the start of clock marks the first half of the migration
    when:
      - resource-options: {resource: clock, values: {target-role: Started}}
      - add-constraint: {locate: machine, on: b, score: 100}
      - during: {action: start clock, event: {standby: b}}
    then:
      - in-order: [stop machine on b, stop disk on b]
      - {runs: machine, on: a}
