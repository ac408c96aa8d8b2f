# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: target-wanted-by-a-rival
about: >
  A machine is to stay after all, while it migrates. A resource that must be apart from it does not start on the target meanwhile.
cluster:
  nodes: [a, b]
  resources:
    - {primitive: fencer, agent: "stonith:fence_dummy"}
    - {primitive: machine, agent: "ocf:heartbeat:VirtualDomain", options: {allow-migrate: true}}
    - {primitive: rival, agent: "ocf:pacemaker:Dummy", options: {target-role: Stopped}}
    - {primitive: clock, agent: "ocf:pacemaker:Dummy", options: {target-role: Stopped}}
  constraints:
    - {locate: clock, on: a, score: 10}
    - {locate: machine, on: a, score: 10}
    - {colocate: rival, with: machine, score: -INFINITY}
always:
  - never-together: [machine, rival]
steps:
  - then:
      - {runs: machine, on: a}
  - step: the start of clock marks the first half of the migration
    when:
      - resource-options: {resource: clock, values: {target-role: Started}}
      - add-constraint: {locate: machine, on: b, score: 100}
      - during:
          action: start clock
          event:
            - add-constraint: {locate: machine, on: a, score: 1000}
            - resource-options: {resource: rival, values: {target-role: Started}}
    then:
      - {runs: machine, on: a}
      - {runs: rival, on: b}
