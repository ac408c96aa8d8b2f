# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: postgresql-pair-stalled-standby
about: >
  The standby stops streaming. Its check fails, which moves nothing, and the primary lowers its score. When the primary's node
  loses power, the database waits for it.
cluster: cluster.yaml
always:
  - never-active-twice: address
steps:
  - step: the primary scores both servers
    when:
      - node-attributes: {node: node1, values: {master-db: 1001}}
      - node-attributes: {node: node2, values: {master-db: 1000}}
    then:
      - {runs: db-clone, on: node1, role: Promoted}
  - step: the standby stops streaming
    when:
      - check: {name: db-streaming, on: node2, fails: true}
      - node-attributes: {node: node2, values: {master-db: -1000}}
      - time-passes: 2min
    then:
      - never: [stop db, demote db, stop address]
  - when:
      - loses-power: node1
    then:
      - happens: fence node1
      - never: promote db
  - when:
      - comes-up: node1
    then:
      - in-order: [promote db on node1, start address on node1]
