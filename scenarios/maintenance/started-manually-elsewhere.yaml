# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: started-manually-elsewhere
about: >
  An operator starts a service on another node while the cluster does not manage it. When the cluster manages it again,
  it is probed on all nodes, and runs on one only.
cluster:
  options: {fencing-enabled: false}
  nodes: [a, b, c]
  resources:
    - {primitive: db, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}}
    - {primitive: web, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}}
  constraints:
    - {locate: db, on: a, score: 10}
    - {locate: web, on: b, score: 10}
steps:
  - then:
      - {runs: db, on: a}
      - {runs: web, on: b}
  - step: a node is in maintenance
    when:
      - enters-maintenance: a
      - started-manually: {resource: db, on: b}
    then:
      - {runs: db, on: [a, b]}
  - when:
      - leaves-maintenance: a
    then:
      - {runs: db, on: a}
      - in-order: [stop db on b, start db on a]
      - never: [stop web, start web]
  - step: a resource is in maintenance
    when:
      - enters-maintenance: web
      - started-manually: {resource: web, on: c}
    then:
      - {runs: web, on: [b, c]}
  - when:
      - leaves-maintenance: web
    then:
      - {runs: web, on: b}
      - never: [stop db, start db]
  - step: the whole cluster is in maintenance
    when:
      - enters-maintenance: cluster
      - started-manually: {resource: db, on: c}
    then:
      - {runs: db, on: [a, c]}
  - when:
      - leaves-maintenance: cluster
    then:
      - {runs: db, on: a}
      - never: [stop web, start web]
  - step: a resource is not managed
    when:
      - resource-options: {resource: web, values: {is-managed: false}}
    then:
      - {runs: web, on: b}
  - when:
      - started-manually: {resource: web, on: a}
      - resource-options: {resource: web, values: {is-managed: true}}
    then:
      - {runs: web, on: b}
      - never: [stop db, start db]
