# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: split-favours-the-services
about: In a pair without any settings, the member that runs the service survives a split.
cluster:
  nodes: [node1, node2]
  witnesses: []
  resources:
    - {primitive: web, agent: "systemd:web"}
    - {primitive: fence-node1, agent: "stonith:fence_ipmilan", parameters: {ip: 192.0.2.101, pcmk_host_list: node1}}
    - {primitive: fence-node2, agent: "stonith:fence_ipmilan", parameters: {ip: 192.0.2.102, pcmk_host_list: node2}}
  constraints:
    - {locate: web, on: node2, score: 50}
steps:
  - then: [{runs: web, on: node2}]
  - when: [{network: {splits: [[node1], [node2]]}}]
    then: [{never: fence node2}, {happens: fence node1}, {runs: web, on: node2}]
