# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: active-twice-and-restarted
about: >
  With multiple-active stop_unexpected, the instance on the right node is still restarted if it has failed, or with its provider.
cluster:
  options: {fencing-enabled: false}
  nodes: [a, b]
  resources:
    - {primitive: fs, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}}
    - {primitive: web, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}, options: {multiple-active: stop_unexpected}}
  constraints:
    - {locate: fs, on: b, score: 20}
    - {locate: web, on: b, score: 20}
    - {order: [fs, web]}
steps:
  - then:
      - {runs: web, on: b}
  - when:
      - enters-maintenance: cluster
    then:
      - {runs: web, on: b}
  - when:
      - started-manually: {resource: web, on: a}
      - dies: fs
      - leaves-maintenance: cluster
    then:
      - in-order: [stop web on b, start fs on b, start web on b]
  - when:
      - enters-maintenance: cluster
    then:
      - {runs: web, on: b}
  - when:
      - started-manually: {resource: web, on: a}
      - fails: {resource: web, operation: probe, on: b, code: 1, times: 1}
      - cleaned-up: web
      - leaves-maintenance: cluster
    then:
      - in-order: [stop web on b, start web on b]
      - {runs: web, on: b}
