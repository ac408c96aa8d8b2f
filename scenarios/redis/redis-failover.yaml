# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: redis-failover
about: >
  The primary's node loses power. It is fenced before a replica is promoted, and the other replica is notified although an
  attribute changes meanwhile. The node returns as a replica.
cluster: cluster.yaml
always:
  - never-active-twice: address
steps:
  - when:
      - agent-sets: {resource: db, operation: start, name: master-db, value: 101}
    then:
      - {runs: db-clone, on: node1, role: Promoted}
  - when:
      - during: {action: promote db on node2, event: {reports: {node: node3, name: noise, value: 1}}}
      - loses-power: node1
    then:
      - in-order: [fence node1, promote db on node2, post-promote db on node3, start address on node2]
  - when:
      - comes-up: node1
    then:
      - {runs: db-clone, on: [node1, node3], role: Unpromoted}
      - never: [demote db, stop address]
