# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: monitor-that-once-failed
about: >
  A monitor whose failure was ignored starts again after a maintenance.
cluster:
  options: {fencing-enabled: false}
  nodes: [a]
  resources:
    - {primitive: web, agent: "ocf:pacemaker:Dummy", operations: [{operation: monitor, interval: 10s, on-fail: ignore}]}
steps:
  - then:
      - {runs: web, on: a}
  - when:
      - fails: {resource: web, operation: monitor, code: 1, times: 1}
    then:
      - never: stop web
  - when:
      - enters-maintenance: cluster
    then:
      - {resource: web, is: unmanaged}
  - when:
      - leaves-maintenance: cluster
    then:
      - happens: monitor web on a
