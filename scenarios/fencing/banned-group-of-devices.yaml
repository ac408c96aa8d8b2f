# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: banned-group-of-devices
about: >
  The ban of a group applies to the fencing devices in it. No node that remains may use the device.
cluster:
  options: {fencing-max-attempts: 1}
  nodes: [node1, node2, node3]
  resources:
    - group: devices
      members:
        - {primitive: power, agent: "stonith:fence_apc", parameters: {pcmk_host_list: "node1,node2,node3"}}
  constraints:
    - {locate: devices, on: node1, score: -INFINITY}
    - {locate: devices, on: node2, score: -INFINITY}
steps:
  - then:
      - {runs: power, on: node3}
  - when:
      - loses-power: node3
    then:
      - {node: node3, is: unclean}
