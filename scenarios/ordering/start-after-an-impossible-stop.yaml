# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: start-after-an-impossible-stop
about: >
  A resource that may start only after another one has stopped does not start while that one is blocked.
cluster:
  options: {fencing-enabled: false}
  nodes: [a, b]
  resources:
    - {primitive: old, agent: "ocf:pacemaker:Dummy", operations: {monitor: {interval: 10s, on-fail: block}}}
    - {primitive: new, agent: "ocf:pacemaker:Dummy", options: {target-role: Stopped}}
  constraints:
    - {order: [stop old, start new], symmetrical: false}
    - {locate: old, on: a, score: 50}
steps:
  - then:
      - {runs: old, on: a}
  - when:
      - fails: {resource: old, operation: monitor, on: a}
    then:
      - {resource: old, is: blocked}
  - when:
      - resource-options: {resource: new, values: {target-role: Started}}
    then:
      - never: start new
