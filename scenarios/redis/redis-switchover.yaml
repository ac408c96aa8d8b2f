# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: redis-switchover
about: >
  The agent records the new primary in a cluster option while it promotes. The replicas are still notified afterwards, which
  points them to the new primary.
cluster: cluster.yaml
always:
  - never-active-twice: address
steps:
  - when:
      - agent-sets: {resource: db, operation: start, name: master-db, value: 101}
    then:
      - in-order: [promote db on node1, post-promote db on node2, start address on node1]
  - step: the operator moves the primary
    when:
      - add-constraint: {locate: db-clone, on: node2, role: Promoted, score: INFINITY}
      - during: {action: promote db on node2, event: {cluster-options: {x-db_REPL_INFO: node2}}}
    then:
      - in-order: [stop address on node1, demote db on node1, promote db on node2, start address on node2]
      - in-order: [promote db on node2, post-promote db on node1]
      - in-order: [promote db on node2, post-promote db on node3]
  - step: the primary stays when the move is cleared, although another server has a higher score
    when:
      - reports: {node: node1, name: master-db, value: 105}
      - remove-constraint: db-clone-on-node2
    then:
      - {runs: db-clone, on: node2, role: Promoted}
      - never: demote db
