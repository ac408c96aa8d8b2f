# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: repeated-with-corrected-parameters
about: >
  A wrong parameter makes the probes fail on both nodes, so the resource can run nowhere. When the parameter is corrected,
  it is probed again, and starts.
cluster:
  options: {fencing-enabled: false}
  nodes: [a, b]
  resources:
    - primitive: web
      agent: ocf:pacemaker:Dummy
      parameters:
        - {when: {attribute: release, is: new}, score: 2, values: {state: /run/right}}
        - values: {state: /run/wrong}
  constraints:
    - {locate: web, on: a, score: 20}
steps:
  - when:
      - fails: {resource: web, operation: probe, on: a, code: 2, times: always}
      - fails: {resource: web, operation: probe, on: b, code: 5, times: always}
    then:
      - stopped: web
  - when:
      - repaired: web
      - node-attributes: {node: a, values: {release: new}}
      - node-attributes: {node: b, values: {release: new}}
    then:
      - in-order: [probe web on a, start web on a]
      - happens: probe web on b
      - {runs: web, on: a}
