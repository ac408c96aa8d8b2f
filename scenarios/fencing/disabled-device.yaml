# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: disabled-device
about: A disabled device fences no node. The lost node is fenced as soon as the device is enabled.
cluster:
  nodes: [node1, node2, node3]
  resources:
    - {primitive: web, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}}
    - primitive: power
      agent: stonith:fence_apc
      parameters: {pcmk_host_list: "node1,node2,node3"}
      options: {target-role: Stopped}
  constraints:
    - {locate: web, on: node1, score: 10}
always:
  - never-active-twice: web
steps:
  - then:
      - {runs: web, on: node1}
  - when:
      - loses-power: node1
    then:
      - {node: node1, is: unclean}
      - never: start web
  - when:
      - resource-options: {resource: power, values: {target-role: Started}}
    then:
      - {node: node1, is: offline}
      - happens: start web
