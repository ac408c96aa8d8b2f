# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: after-an-unmanaged-resource-that-is-lost
about: >
  An unmanaged resource is on a node that is lost. What is ordered after it does not start elsewhere.
cluster:
  nodes: [a, b, c]
  resources:
    - {primitive: fencer, agent: "stonith:fence_dummy"}
    - {primitive: db, agent: "ocf:pacemaker:Dummy"}
    - {primitive: web, agent: "ocf:pacemaker:Dummy"}
  constraints:
    - {order: [db, web]}
    - {locate: db, on: a, score: 50}
    - {locate: web, on: a, score: 50}
steps:
  - then:
      - {runs: [db, web], on: a}
  - when:
      - resource-options: {resource: db, values: {is-managed: false}}
      - loses-power: a
    then:
      - happens: fence a
      - never: start web
