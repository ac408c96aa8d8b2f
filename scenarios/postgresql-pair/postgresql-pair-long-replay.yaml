# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: postgresql-pair-long-replay
about: >
  Waiting commits move nothing. The standby has much WAL to replay when the primary's node loses power, and is promoted once little
  of it is left.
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
  - when:
      - check: {name: db-waiting-commits, on: node1, fails: true}
      - check: {name: db-lag, on: node2, value: 1000000000}
      - time-passes: 2min
    then:
      - never: [stop db, demote db, stop address]
  - when:
      - loses-power: node1
    then:
      - happens: fence node1
      - never: promote db
  - step: the standby restarts, and does not answer its check yet
    when:
      - check: {name: db-lag, on: node2, fails: true}
      - fails: {resource: db, operation: monitor, on: node2, code: 7}
      - time-passes: 1min
    then:
      - happens: start db on node2
      - never: promote db
  - step: the replay has advanced
    when:
      - check: {name: db-lag, on: node2, value: 9000}
      - time-passes: 1min
    then:
      - in-order: [promote db on node2, start address on node2]
