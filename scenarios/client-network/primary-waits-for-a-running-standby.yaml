# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: primary-waits-for-a-running-standby
about: A primary without the clients' network keeps its role while the other instance cannot start.
cluster:
  nodes: [node1, node2]
  witnesses: []
  resources:
    - clone: db-clone
      options: {promotable: true}
      of: {primitive: db, agent: "ocf:pacemaker:Stateful"}
    - {primitive: power, agent: "stonith:fence_apc", parameters: {ip: 192.0.2.211, pcmk_host_list: node1 node2}}
steps:
  - when:
      - node-attributes: {node: node1, values: {master-db: 1001}}
      - node-attributes: {node: node2, values: {master-db: 1000}}
      - standby: node2
    then: [{runs: db-clone, on: node1, role: Promoted}]
  - when: [{network: {loses-clients: node1}}, {time-passes: 1min}]
    then: [{happens: nothing}]
  - when: [{fails: {resource: db, operation: start, on: node2, code: 1}}, {unstandby: node2}]
    then: [{never: demote db on node1}]
