# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: failures-of-a-disabled-monitor
about: >
  A monitor has failed once, and the service has recovered. When the monitor is disabled, its failure no longer counts.
cluster:
  options: {fencing-enabled: false}
  nodes: [a]
  resources:
    - primitive: web
      agent: ocf:pacemaker:Dummy
      operations:
        monitor:
          interval: 10s
          options: [{when: {date: {after: "2026-01-01T00:10:00Z"}}, values: {enabled: false}}]
steps:
  - then:
      - {runs: web, on: a}
  - when:
      - fails: {resource: web, operation: monitor, code: 7, times: 1}
    then:
      - {failures: web, on: a, count: 1}
  - when:
      - time-passes: 15min
    then:
      - {failures: web, on: a, count: 0}
      - never: stop web
