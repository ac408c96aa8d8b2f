# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: no-restart-without-a-device
about: >
  Fencing is enabled, but the last device is removed. The cluster no longer restarts a resource that fails.
cluster:
  nodes: [a, b]
  resources:
    - {primitive: fencer, agent: "stonith:fence_dummy"}
    - {primitive: web, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}}
  constraints:
    - {locate: web, on: a, score: 50}
steps:
  - then:
      - {runs: web, on: a}
  - when:
      - remove-resource: fencer
      - cleaned-up: fencer
    then:
      - {runs: web, on: a}
  - when:
      - fails: {resource: web, operation: monitor, on: a, times: 1}
    then:
      - never: [stop web, start web]
