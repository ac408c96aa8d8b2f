# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: blocked-member-of-an-instance
about: >
  The first member of one instance of a cloned group is blocked, so the second member cannot start. Resources ordered
  after the clone do not restart for that impossible start. They do once the instance starts.
cluster:
  options: {fencing-enabled: false}
  nodes: [a, b]
  resources:
    - clone: base
      of:
        group: part
        members:
          - {primitive: first, agent: "ocf:pacemaker:Dummy", operations: {monitor: {interval: 10s, on-fail: block}}}
          - {primitive: second, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}}
    - {primitive: after, agent: "ocf:pacemaker:Dummy"}
  constraints:
    - {order: [base, after]}
    - {locate: after, on: b, score: 100}
steps:
  - then:
      - {runs: base, on: [a, b]}
      - {runs: after, on: b}
  - when:
      - {fails: {resource: first, operation: monitor, on: b}}
      - {fails: {resource: second, operation: monitor, on: b, code: 7}}
    then:
      - {resource: first, is: blocked}
      - {runs: second, on: a}
      - {runs: after, on: b}
      - never: [stop after, start second]
  - when:
      - repaired: first
      - cleaned-up: first
    then:
      - in-order: [start second on b, start after on b]
