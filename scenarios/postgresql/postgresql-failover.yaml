# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: postgresql-failover
about: >
  A crashed primary is recovered on its node. When that node loses power, it is fenced before a standby is promoted. The agent
  rejects the first candidate because another standby has more WAL. The rebuilt node returns as a standby.
cluster: cluster.yaml
always:
  - never-active-twice: address
steps:
  - when:
      - reports: {node: node1, name: master-db, value: 1001}
      - reports: {node: node2, name: master-db, value: 1000}
      - reports: {node: node3, name: master-db, value: 990}
    then:
      - {runs: db-clone, on: node1, role: Promoted}
  - step: the primary crashes
    when:
      - fails: {resource: db, operation: monitor, on: node1, code: 9}
    then:
      - in-order: [pre-demote db on node1, demote db on node1, stop db on node1, start db on node1, promote db on node1]
      - {runs: address, on: node1}
      - never: fence node1
  - step: its node loses power, and node3 has more WAL than node2
    when:
      - agent-sets: {resource: db, operation: promote, on: node2, name: master-db, value: 1}
      - fails: {resource: db, operation: promote, on: node2, code: 1}
      - loses-power: node1
    then:
      - in-order: [fence node1, promote db on node3, start address on node3]
      - never: start address on node2
      - {runs: db-clone, on: node2, role: Unpromoted}
  - when:
      - comes-up: node1
    then:
      - {runs: db-clone, on: [node1, node2], role: Unpromoted}
      - never: [demote db, stop address]
