# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: any-instance-is-enough
about: >
  After an order without require-all, a resource does not restart with an instance of the clone.
cluster:
  options: {fencing-enabled: false}
  nodes: [a, b]
  resources:
    - {clone: dbs, of: {primitive: db, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}}}
    - {primitive: web, agent: "ocf:pacemaker:Dummy"}
  constraints:
    - {order: [dbs, web], require-all: false}
    - {locate: web, on: a, score: 50}
steps:
  - then:
      - {runs: web, on: a}
  - when:
      - fails: {resource: db, operation: monitor, on: a, times: 1}
    then:
      - happens: start db on a
      - never: stop web
