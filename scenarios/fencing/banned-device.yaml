# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: banned-device
about: >
  Only node3 may use the device, so it fences node1. When node3 itself is lost, no remaining node may use the device.
cluster:
  nodes: [node1, node2, node3]
  resources:
    - {primitive: web, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}}
    - {primitive: power, agent: "stonith:fence_apc", parameters: {pcmk_host_list: "node1,node2,node3"}}
  constraints:
    - {locate: web, on: node1, score: 20}
    - {locate: web, on: node2, score: 10}
    - {locate: power, on: node1, score: -INFINITY}
    - {locate: power, on: node2, score: -INFINITY}
always:
  - never-active-twice: web
steps:
  - then:
      - {runs: web, on: node1}
  - when:
      - loses-power: node1
    then:
      - {node: node1, is: offline}
      - {runs: web, on: node2}
  - when:
      - comes-up: node1
    then:
      - {node: node1, is: online}
  - when:
      - loses-power: node3
    then:
      - {node: node3, is: unclean}
