# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: ignored-stop-expires
about: >
  A failed stop is ignored, and the resource moves. When the failure expires, the stop still counts as a success, and the
  resource is left alone.
cluster:
  options: {fencing-enabled: false}
  nodes: [a, b]
  resources:
    - primitive: web
      agent: ocf:pacemaker:Dummy
      options: {failure-timeout: 1min}
      operations: {stop: {on-fail: ignore}, monitor: {interval: 10s, enabled: false}}
steps:
  - then:
      - {runs: web, on: a}
  - when:
      - dies: web
      - fails: {resource: web, operation: stop, on: a}
      - standby: a
    then:
      - {runs: web, on: b}
  - when:
      - time-passes: 3min
    then:
      - {failures: web, on: a, count: 0}
      - never: [stop web, probe web]
      - unnoticed: web
