# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: block-outlasts-new-parameters
about: >
  A monitor with on-fail block fails once, and a parameter changes afterwards. The failure is kept, and the resource stays
  blocked until a cleanup.
cluster:
  options: {fencing-enabled: false}
  nodes: [a]
  resources:
    - primitive: web
      agent: ocf:pacemaker:Dummy
      parameters:
        - {when: {attribute: release, is: new}, score: 2, values: {state: /run/new}}
        - values: {state: /run/old}
      operations: {monitor: {interval: 10s, on-fail: block}}
steps:
  - then:
      - {runs: web, on: a}
  - when:
      - fails: {resource: web, operation: monitor, on: a, code: 1}
      - time-passes: 1min
    then:
      - {failures: web, on: a, count: 1}
  - when:
      - node-attributes: {node: a, values: {release: new}}
    then:
      - {failures: web, on: a, count: 1}
      - {resource: web, is: blocked}
      - never: [stop web, start web]
