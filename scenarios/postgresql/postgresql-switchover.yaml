# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: postgresql-switchover
about: >
  An operator moves the primary while an unrelated attribute changes. The standbys publish their WAL positions before the
  promotion. The address stays until the demotion has completed, and starts again only after the promotion.
cluster: cluster.yaml
always:
  - never-active-twice: address
steps:
  - step: the server that was last shut down as a primary scores itself
    when:
      - agent-sets: {resource: db, operation: start, on: node1, name: master-db, value: 1}
      - agent-sets: {resource: db, operation: pre-promote, name: lsn_location-db, value: 1#100, private: true}
    then:
      - in-order: [post-start db on node2, pre-promote db on node2, promote db on node1, start address on node1]
  - step: the primary's monitor scores all servers
    when:
      - reports: {node: node1, name: master-db, value: 1001}
      - reports: {node: node2, name: master-db, value: 1000}
      - reports: {node: node3, name: master-db, value: 990}
    then:
      - happens: nothing
  - step: the operator moves the primary
    when:
      - add-constraint: {locate: db-clone, on: node2, role: Promoted, score: INFINITY}
      - during: {action: promote db on node2, event: {reports: {node: node3, name: noise, value: 1}}}
    then:
      - in-order: [demote db on node1, stop address on node1, start address on node2]
      - in-order: [post-demote db on node2, pre-promote db on node2, promote db on node2, post-promote db on node1]
      - in-order: [promote db on node2, start address on node2]
      - never: stop db
  - step: the move is cleared after the new primary's monitor
    when:
      - reports: {node: node2, name: master-db, value: 1001}
      - reports: {node: node1, name: master-db, value: 1000}
      - remove-constraint: db-clone-on-node2
    then:
      - {runs: db-clone, on: node2, role: Promoted}
      - never: demote db
