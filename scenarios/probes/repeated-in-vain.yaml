# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: repeated-in-vain
about: >
  The preferred node lacks the program of a service. After a change of its parameters there, the node is probed again, with
  the same result. The service is not stopped for a move that cannot succeed.
cluster:
  options: {fencing-enabled: false}
  nodes: [a, b]
  resources:
    - primitive: web
      agent: ocf:pacemaker:Dummy
      options: {resource-stickiness: 0}
      parameters:
        - {when: {attribute: release, is: new}, score: 2, values: {state: /run/new}}
        - values: {state: /run/old}
  constraints:
    - {locate: web, on: a, score: 20}
steps:
  - when:
      - fails: {resource: web, operation: probe, on: a, code: 5, times: always}
    then:
      - {runs: web, on: b}
  - when:
      - node-attributes: {node: a, values: {release: new}}
    then:
      - never: stop web
      - {runs: web, on: b}
  - when:
      - leader: rechecks
    then:
      - happens: nothing
