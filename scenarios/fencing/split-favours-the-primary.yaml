# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: split-favours-the-primary
about: The primary of a database outweighs two other services.
cluster:
  nodes: [node1, node2]
  witnesses: []
  resources:
    - {clone: db-clone, options: {promotable: true}, of: {primitive: db, agent: "ocf:pacemaker:Stateful"}}
    - {group: tools, members: [{primitive: cache, agent: "systemd:cache"}, {primitive: search, agent: "systemd:search"}]}
    - {primitive: fence-node1, agent: "stonith:fence_ipmilan", parameters: {ip: 192.0.2.101, pcmk_host_list: node1}}
    - {primitive: fence-node2, agent: "stonith:fence_ipmilan", parameters: {ip: 192.0.2.102, pcmk_host_list: node2}}
  constraints:
    - {locate: db-clone, on: node2, role: Promoted, score: 50}
    - {locate: tools, on: node1, score: 50}
steps:
  - then: [{runs: db, on: node2, role: Promoted}]
  - when: [{network: {splits: [[node1], [node2]]}}]
    then: [{never: fence node2}, {happens: fence node1}, {runs: db, on: node2, role: Promoted}]
