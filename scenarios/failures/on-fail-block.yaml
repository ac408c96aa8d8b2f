# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: on-fail-block
about: >
  A failure with on-fail block leaves the resource unchanged, until an operator cleans it up.
cluster:
  options: {fencing-enabled: false}
  nodes: [a, b]
  resources:
    - primitive: web
      agent: ocf:pacemaker:Dummy
      operations: {monitor: {interval: 10s, on-fail: block}}
steps:
  - then:
      - {runs: web, on: a}
  - when:
      - fails: {resource: web, operation: monitor, on: a, code: 1}
    then:
      - {resource: web, is: blocked}
      - never: [stop web, start web]
  - when:
      - repaired: web
      - cleaned-up: web
    then:
      - {resource: web, is: managed}
      - {runs: web, on: a}
      - never: start web on b
