# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: stated-values-win
about: A stated value replaces each default.
cluster:
  nodes: [a, b]
  witnesses: [w]
  resources:
    - primitive: web
      agent: systemd:nginx
      options: {migration-threshold: INFINITY, x-drover-retry-after: 0}
    - primitive: job
      agent: systemd:report
      operations: {monitor: {interval: 10s, enabled: false}}
    - {primitive: power, agent: "stonith:fence_apc", parameters: {pcmk_host_list: "a,b"}}
steps:
  - then:
      - {runs: web, on: a}
      - never: monitor job
  - when:
      - dies: web
      - time-passes: 20s
      - dies: web
      - time-passes: 20s
      - dies: web
      - time-passes: 20s
      - dies: web
      - time-passes: 20s
    then:
      - {runs: web, on: a}
  - when:
      - fails: {resource: web, operation: start, on: a}
      - fails: {resource: web, operation: start, on: b}
      - dies: web
      - time-passes: 10min
    then:
      - stopped: web
