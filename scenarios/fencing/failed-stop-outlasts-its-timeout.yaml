# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: failed-stop-outlasts-its-timeout
about: >
  A stop fails, and so does the fencing. The node stays unclean after the failure-timeout, because nothing has stopped the
  resource. It is fenced once the device works again.
cluster:
  nodes: [node1, node2, node3]
  resources:
    - primitive: web
      agent: ocf:pacemaker:Dummy
      options: {failure-timeout: 5min}
      operations: {monitor: 10s}
    - {primitive: power, agent: "stonith:fence_apc", parameters: {pcmk_host_list: "node1,node2,node3"}}
  constraints:
    - {locate: web, on: node1, score: 20}
    - {locate: web, on: node2, score: 10}
always:
  - never-active-twice: web
steps:
  - then:
      - {runs: web, on: node1}
  - when:
      - fence-device-fails: power
      - fails: {resource: web, operation: stop, on: node1, times: always}
      - fails: {resource: web, operation: monitor, on: node1}
    then:
      - {node: node1, is: unclean}
  - when:
      - time-passes: 30min
    then:
      - {node: node1, is: unclean}
      - never: start web
  - when:
      - fence-device-repaired: power
    then:
      - {node: node1, is: offline}
      - {runs: web, on: node2}
