# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: for-stopped-pauses-in-maintenance
about: >
  A monitor for the role Stopped is cancelled while its node is in maintenance, and runs again afterwards.
cluster:
  options: {fencing-enabled: false}
  nodes: [a, b]
  resources:
    - {primitive: web, agent: "ocf:pacemaker:Dummy", operations: [{operation: monitor, interval: 20s, role: Stopped}]}
steps:
  - then:
      - {runs: web, on: a}
      - happens: monitor web on b
  - when:
      - enters-maintenance: b
    then:
      - never: monitor web
  - when:
      - leaves-maintenance: b
    then:
      - happens: monitor web on b
      - never: stop web
