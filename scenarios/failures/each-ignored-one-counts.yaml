# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: each-ignored-one-counts
about: >
  A monitor with on-fail ignore keeps running. Each failure after a successful run counts, but one that lasts counts once.
cluster:
  options: {fencing-enabled: false}
  nodes: [a]
  resources:
    - {primitive: cache, agent: "systemd:cache", operations: {monitor: {interval: 20s, on-fail: ignore}}}
steps:
  - then:
      - {runs: cache, on: a}
  - when:
      - fails: {resource: cache, operation: monitor, code: 1, times: 1}
      - time-passes: 30s
      - fails: {resource: cache, operation: monitor, code: 1, times: 1}
    then:
      - {failures: cache, on: a, count: 2}
  - when:
      - time-passes: 30s
      - dies: cache
      - time-passes: 2min
    then:
      - {failures: cache, on: a, count: 3}
