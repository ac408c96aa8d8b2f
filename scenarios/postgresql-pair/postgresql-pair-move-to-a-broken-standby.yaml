# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: postgresql-pair-move-to-a-broken-standby
about: >
  An operator moves the primary to a standby that fails each promotion, and the demotion after it, so that it is restarted each
  time. After two attempts, the former primary is promoted again.
cluster: cluster.yaml
always:
  - never-active-twice: address
steps:
  - when:
      - node-attributes: {node: node1, values: {master-db: 1001}}
      - node-attributes: {node: node2, values: {master-db: 1000}}
    then:
      - {runs: db-clone, on: node1, role: Promoted}
  - when:
      - fails: {resource: db, operation: promote, on: node2, times: always}
      - fails: {resource: db, operation: demote, on: node2, times: always}
      - add-constraint: {id: cli-prefer-db-clone, locate: db-clone, on: node2, role: Promoted, score: INFINITY}
    then:
      - {runs: db-clone, on: node1, role: Promoted}
      - {runs: address, on: node1}
