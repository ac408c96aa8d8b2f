# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: restart-container-without-one
about: >
  A resource that runs in no container has on-fail restart-container for its stop. A failed stop still blocks it.
cluster:
  options: {fencing-enabled: false}
  nodes: [a, b]
  resources:
    - {primitive: web, agent: "ocf:pacemaker:Dummy", operations: {stop: {on-fail: restart-container}}}
  constraints:
    - {locate: web, on: a, score: 50}
steps:
  - then:
      - {runs: web, on: a}
  - when:
      - fails: {resource: web, operation: stop, on: a}
      - standby: a
    then:
      - {resource: web, is: blocked}
      - never: start web
