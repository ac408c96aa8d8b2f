# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: postgresql-pair-continues-alone
about: >
  A synchronous primary marks a lost standby as not eligible, and continues with one copy. If the primary is
  lost before the standby has returned and caught up, nothing is promoted. Afterwards, the standby can take over again.
cluster:
  nodes: [node1, node2]
  witnesses: []
  resources:
    - clone: db-clone
      options: {promotable: true, notify: true, priority: 10}
      of:
        primitive: db
        agent: ocf:drover:pgsql-rejoin
        parameters: {rejoin_source: host=192.0.2.10 user=replicator}
        operations:
          - {operation: monitor, interval: 3s, role: Promoted, on-fail: demote}
          - {operation: monitor, interval: 4s, role: Unpromoted}
    - {primitive: power, agent: "stonith:fence_apc", parameters: {ip: 192.0.2.211, pcmk_host_list: node1 node2}}
steps:
  - step: the primary scores both servers
    when:
      - agent-sets: {resource: db, operation: start, on: node1, name: master-db, value: 1001}
      - agent-sets: {resource: db, operation: start, on: node2, name: master-db, value: 1000}
    then:
      - {runs: db-clone, on: node1, role: Promoted}
  - step: the standby is lost
    when:
      - loses-power: node2
    then:
      - happens: fence node2
      - never: demote db
  - step: the primary is lost while the standby returns
    when:
      - during: {action: start db on node2, event: {loses-power: node1}}
      - comes-up: node2
    then:
      - happens: fence node1
      - {runs: db-clone, on: node2, role: Unpromoted}
      - never: promote db
      - {because: db, says: ineligible-db}
  - step: the primary returns, and the standby catches up
    when:
      - comes-up: node1
    then:
      - happens: promote db on node1
  - when:
      - loses-power: node1
    then:
      - in-order: [fence node1, promote db on node2]
