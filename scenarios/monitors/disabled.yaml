# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: disabled
about: >
  A disabled monitor does not run, so a failure is not detected until the monitor is enabled.
cluster:
  options: {fencing-enabled: false}
  nodes: [a, b]
  resources:
    - primitive: web
      agent: ocf:pacemaker:Dummy
      operations: {monitor: {interval: 10s, enabled: false}}
steps:
  - then:
      - {runs: web, on: a}
      - never: monitor web
  - when:
      - dies: web
      - time-passes: 10min
    then:
      - stopped: web
      - happens: nothing
      - unnoticed: web
