# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: on-fail-stop-expires
about: >
  A resource that was stopped by on-fail stop starts again when the failure expires.
cluster:
  options: {fencing-enabled: false}
  nodes: [a, b]
  resources:
    - primitive: web
      agent: ocf:pacemaker:Dummy
      options: {failure-timeout: 5min}
      operations: {monitor: {interval: 10s, on-fail: stop}}
steps:
  - then:
      - {runs: web, on: a}
  - when:
      - dies: web
      - time-passes: 4min
    then:
      - stopped: web
  - when:
      - time-passes: 3min
    then:
      - {runs: web, on: a}
      - {failures: web, on: a, count: 0}
