# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: postgresql-pair-failover
about: >
  A crashed primary is recovered and promoted again, without a stop. When its node loses power, the standby takes over. The former
  primary returns, and is not promoted while it is being repaired, whatever its score.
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
  - step: the primary crashes
    when:
      - fails: {resource: db, operation: monitor, on: node1, code: 9}
    then:
      - in-order: [demote db on node1, promote db on node1]
      - never: [stop db, promote db on node2, fence node1]
  - when:
      - loses-power: node1
    then:
      - in-order: [fence node1, promote db on node2, start address on node2]
  - step: the former primary returns
    when:
      - agent-sets: {resource: db, operation: start, on: node1, name: db-rejoin, value: rejoining}
      - comes-up: node1
    then:
      - {runs: db-clone, on: node1, role: Unpromoted}
      - never: [demote db, stop address, fence node1]
