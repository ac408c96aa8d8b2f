# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: negative-score-and-an-eager-dependent
about: >
  A primary has a negative score for the last node, and a dependent that is not critical outweighs it. Both start, and keep running.
cluster:
  nodes: [a, b]
  resources:
    - {primitive: power, agent: "stonith:fence_dummy"}
    - {primitive: store, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}}
    - {primitive: viewer, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}, options: {critical: false}}
  constraints:
    - {colocate: viewer, with: store, score: INFINITY}
    - {locate: store, on: a, score: -20}
    - {locate: viewer, on: a, score: 60}
steps:
  - when:
      - {standby: b}
    then:
      - {runs: [store, viewer], on: a}
      - {never: stop viewer}
