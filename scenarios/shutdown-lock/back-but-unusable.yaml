# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: back-but-unusable
about: >
  A shutdown lock ends when the node joins again. If the resource cannot run there any more, it starts elsewhere.
cluster:
  options: {fencing-enabled: false, shutdown-lock: true}
  nodes: [a, b]
  resources:
    - {primitive: web, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}}
  constraints:
    - {locate: web, on: a, score: 10}
always:
  - never-active-twice: web
steps:
  - then:
      - {runs: web, on: a}
  - when:
      - shuts-down: a
      - standby: a
    then:
      - stopped: web
  - when:
      - comes-up: a
    then:
      - {runs: web, on: b}
