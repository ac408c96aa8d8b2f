# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: start-hangs
about: >
  A start that does not complete counts as failed when its timeout expires.
cluster:
  options: {fencing-enabled: false}
  nodes: [a, b]
  resources:
    - primitive: web
      agent: ocf:pacemaker:Dummy
      operations: {monitor: 10s, start: {timeout: 30s}}
always:
  - never-active-twice: web
steps:
  - when:
      - hangs: {resource: web, operation: start, on: a}
    then:
      - {runs: web, on: b}
      - happens: stop web on a
