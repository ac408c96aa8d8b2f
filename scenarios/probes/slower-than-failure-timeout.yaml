# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: slower-than-failure-timeout
about: >
  Two probes hang in turn, and the failure of one expires while the other runs. Their repetitions do not delay a stop.
cluster:
  options: {fencing-enabled: false}
  defaults: {resource: {failure-timeout: 10s}}
  nodes: [a, b]
  resources:
    - group: site
      members:
        - {primitive: app, agent: "systemd:app", operations: [{operation: monitor, interval: 0, timeout: 30s}]}
        - {primitive: web, agent: "systemd:web", operations: [{operation: monitor, interval: 0, timeout: 45s}]}
  constraints:
    - {locate: site, on: a, score: 50}
witnesses: [arbiter]
steps:
  - when:
      - loses-power: b
    then:
      - {node: b, is: offline}
  - when:
      - hangs: {resource: app, operation: probe, on: b, times: 8}
      - hangs: {resource: web, operation: probe, on: b, times: 8}
      - comes-up: b
      - standby: a
    then:
      - {happens: stop web on a, within: 2min}
      - {happens: stop app on a, within: 2min}
      # Neither probe is repeated, so their further faults remain.
      - unnoticed: [app, web]
