# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: source-is-lost-while-it-leaves
about: >
  A node that shuts down loses power after a live migration, before it has stopped what is left of the resource. It is
  fenced, because that stop would block each later start.
cluster:
  nodes: [a, b, c]
  resources:
    - {primitive: vm, agent: "ocf:pacemaker:Dummy", options: {allow-migrate: true}, operations: {monitor: 10s}}
    - {primitive: fencer, agent: "stonith:fence_xvm"}
  constraints:
    - {locate: vm, on: b, score: 50}
    - {locate: vm, on: c, score: 10}
    - {locate: fencer, on: a, score: 50}
steps:
  - then:
      - {runs: vm, on: b}
  - when:
      - during: {action: stop vm on b, event: {loses-power: b}}
      - shuts-down: b
    then:
      - {because: fence b, says: not stopped there after its live migration}
      - {runs: vm, on: c}
  - when:
      - standby: c
    then:
      - {runs: vm, on: a}
