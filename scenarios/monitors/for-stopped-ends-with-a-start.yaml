# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: for-stopped-ends-with-a-start
about: >
  A monitor for the stopped role is cancelled before the resource starts on its node, so that it does not fail.
cluster:
  options: {fencing-enabled: false}
  nodes: [a, b]
  resources:
    - {primitive: web, agent: "ocf:pacemaker:Dummy", operations: [{operation: monitor, interval: 20s, role: Stopped}]}
  constraints:
    - {locate: web, on: a, score: 50}
steps:
  - then:
      - {runs: web, on: a}
  - when:
      - standby: a
      - time-passes: 1min
    then:
      - {runs: web, on: b}
      - {failures: web, on: b, count: 0}
