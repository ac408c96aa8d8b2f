# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: mariadb-switchover
about: >
  The agent scores only the server that it has elected, and removes that score when it demotes. So the operator gives the new
  primary a score before the move. The replicas are notified after the promotion, which points them to the new primary.
cluster: cluster.yaml
always:
  - never-active-twice: address
steps:
  - step: the last server to start elects node1
    when:
      - agent-sets: {resource: db, operation: start, on: node3, node: node1, name: master-db, value: 100}
      - agent-sets: {resource: db, operation: promote, name: readable, value: 1}
      - agent-sets: {resource: db, operation: demote, name: master-db}
    then:
      - in-order: [promote db on node1, post-promote db on node2, start address on node1]
  - step: the operator scores node2 and moves the primary
    when:
      - reports: {node: node2, name: master-db, value: 1}
      - add-constraint: {locate: db-clone, on: node2, role: Promoted, score: INFINITY}
    then:
      - in-order: [stop address on node1, demote db on node1, post-demote db on node2, promote db on node2]
      - in-order: [promote db on node2, post-promote db on node1, start address on node2]
      - in-order: [promote db on node2, post-promote db on node3]
  - step: the move is cleared
    when:
      - remove-constraint: db-clone-on-node2
    then:
      - {runs: db-clone, on: node2, role: Promoted}
      - never: demote db
