# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: stop-gets-the-time-of-its-unit
about: Without a stated timeout, a unit gets the 90 s that systemd allows it before its node is fenced.
cluster:
  nodes: [a, b, c]
  resources:
    - {primitive: web, agent: "systemd:web", operations: {monitor: 10s}}
    - {primitive: power, agent: "stonith:fence_dummy", parameters: {pcmk_host_list: "a b c"}}
  constraints:
    - {locate: web, on: a, score: 100}
steps:
  - then:
      - {runs: web, on: a}
  - when:
      - hangs: {resource: web, operation: stop, on: a}
      - standby: a
    then:
      - {happens: fence a, at-least: 90s}
