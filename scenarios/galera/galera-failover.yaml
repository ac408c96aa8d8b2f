# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: galera-failover
about: >
  The agent elects the server that bootstraps the cluster, and the others join it. When the node with the address loses power,
  only the address moves. The node joins again without disturbing it.
cluster: cluster.yaml
always:
  - never-active-twice: address
steps:
  - step: the agent elects node3
    when:
      - reports: {node: node3, name: master-db, value: 100}
    then:
      - in-order: [promote db on node3, start address on node3]
      - {runs: db-clone, on: [node1, node2], role: Unpromoted}
  - step: the others join
    when:
      - reports: {node: node1, name: master-db, value: 100}
      - reports: {node: node2, name: master-db, value: 100}
    then:
      - {runs: db-clone, on: [node1, node2, node3], role: Promoted}
      - never: stop address
  - when:
      - loses-power: node3
    then:
      - in-order: [fence node3, start address on node1]
      - never: [demote db, stop db]
  - when:
      - comes-up: node3
      - reports: {node: node3, name: master-db, value: 100}
    then:
      - {runs: db-clone, on: [node1, node2, node3], role: Promoted}
      - never: [demote db, stop address]
  - step: the maintenance of another node does not disturb the address
    when:
      - standby: node2
    then:
      - in-order: [demote db on node2, stop db on node2]
      - never: stop address
