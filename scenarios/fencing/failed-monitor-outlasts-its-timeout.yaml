# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: failed-monitor-outlasts-its-timeout
about: >
  A monitor with on-fail fence fails, and so does the fencing. The node stays unclean after the failure-timeout.
cluster:
  nodes: [node1, node2, node3]
  resources:
    - primitive: web
      agent: ocf:pacemaker:Dummy
      options: {failure-timeout: 2min}
      operations: {monitor: {interval: 10s, on-fail: fence}}
    - {primitive: power, agent: "stonith:fence_apc", parameters: {pcmk_host_list: "node1,node2,node3"}}
  constraints:
    - {locate: web, on: node1, score: 20}
steps:
  - then:
      - {runs: web, on: node1}
  - when:
      - fence-device-fails: power
      - fails: {resource: web, operation: monitor, on: node1}
      - time-passes: 3min
    then:
      - {node: node1, is: unclean}
      - never: start web
