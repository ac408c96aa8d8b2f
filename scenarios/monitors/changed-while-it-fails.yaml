# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: changed-while-it-fails
about: >
  The monitor of an unmanaged resource keeps failing, and a parameter changes. The monitor is scheduled again once, although
  its last success still has the former parameters.
cluster:
  options: {fencing-enabled: false}
  nodes: [a]
  resources:
    - primitive: web
      agent: ocf:pacemaker:Dummy
      parameters:
        - {when: {attribute: release, is: new}, score: 2, values: {state: /run/new}}
        - values: {state: /run/old}
      operations: {monitor: 10s}
steps:
  - then:
      - {runs: web, on: a}
  - when:
      - resource-options: {resource: web, values: {is-managed: false}}
      - fails: {resource: web, operation: monitor, on: a, code: 1, times: always}
    then:
      - {resource: web, is: failed}
  - when:
      - node-attributes: {node: a, values: {release: new}}
    then:
      - never: stop web
      - {failures: web, on: a, count: 2}
  - when:
      - leader: rechecks
    then:
      - happens: nothing
