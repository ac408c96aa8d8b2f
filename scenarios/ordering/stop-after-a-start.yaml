# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: stop-after-a-start
about: >
  A resource that may stop only after another one has started keeps running while that one cannot start.
cluster:
  options: {fencing-enabled: false}
  nodes: [a, b]
  resources:
    - {primitive: old, agent: "ocf:pacemaker:Dummy"}
    - {primitive: new, agent: "ocf:pacemaker:Dummy", options: {target-role: Stopped}}
  constraints:
    - {order: [start new, stop old], symmetrical: false}
    - {locate: old, on: a, score: 50}
steps:
  - then:
      - {runs: old, on: a}
  - when:
      - resource-options: {resource: old, values: {target-role: Stopped}}
    then:
      - never: stop old
  - when:
      - resource-options: {resource: new, values: {target-role: Started}}
    then:
      - in-order: [start new, stop old]
