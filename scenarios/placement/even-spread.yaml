# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: even-spread
about: >
  Resources without preferences are distributed evenly, in the order of the configuration. When one of them stops, the
  others do not move.
cluster:
  options: {fencing-enabled: false}
  nodes: [a, b]
  resources:
    - {primitive: r1, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}}
    - {primitive: r2, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}}
    - {primitive: r3, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}}
    - {primitive: r4, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}}
steps:
  - then:
      - {runs: [r1, r3], on: a}
      - {runs: [r2, r4], on: b}
  - step: nothing moves to rebalance
    when:
      - resource-options: {resource: r3, values: {target-role: Stopped}}
    then:
      - stopped: r3
      - {runs: [r2, r4], on: b}
      - never: [stop r1, stop r2, stop r4]
