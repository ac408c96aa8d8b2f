# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: mariadb-failover
about: >
  The primary's node loses power and is fenced. No server is promoted until the replicas' monitors have elected one. The
  rebuilt node returns as a replica.
cluster: cluster.yaml
always:
  - never-active-twice: address
steps:
  - when:
      - reports: {node: node1, name: master-db, value: 100}
      - agent-sets: {resource: db, operation: promote, name: readable, value: 1}
    then:
      - {runs: db-clone, on: node1, role: Promoted}
  - when:
      - loses-power: node1
    then:
      - in-order: [fence node1, post-demote db on node3]
      - never: promote db
      - stopped: address
  - step: the replicas elect node3, which has the highest GTID
    when:
      - reports: {node: node3, name: master-db, value: 100}
    then:
      - in-order: [promote db on node3, post-promote db on node2, start address on node3]
  - when:
      - comes-up: node1
    then:
      - {runs: db-clone, on: [node1, node2], role: Unpromoted}
      - never: [demote db, stop address]
