# yaml-language-server: $schema=../schema/scenario.schema.json
scenario: power-switches
about: A node with two power supplies counts as fenced only after the switches of both have worked.
cluster:
  nodes:
    node1: {attributes: {power: rack7}}
    node2: {attributes: {power: rack7}}
    node3: {attributes: {power: rack8}}
  resources:
    - {primitive: web, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}}
    - {primitive: rack7-a, agent: "stonith:fence_apc", parameters: {pcmk_host_list: "node1,node2"}}
    - {primitive: rack7-b, agent: "stonith:fence_apc", parameters: {pcmk_host_list: "node1,node2"}}
  constraints:
    - {locate: web, on: node1, score: 10}
always:
  - never-active-twice: web
steps:
  - step: one switch is broken, so the service may still run on the node
    when: [{fence-device-fails: rack7-b}, {stops-answering: node1}]
    then: [{node: node1, is: unclean}, {never: start web}]
  - step: both switches work, so the service starts elsewhere
    when: [{fence-device-repaired: rack7-b}]
    then: [{in-order: [fence node1, start web on node2]}]
