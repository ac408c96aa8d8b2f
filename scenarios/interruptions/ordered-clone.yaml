# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: ordered-clone
about: >
  The instances of an ordered clone start, stop and change their role one at a time, also if a new plan or leader adds an instance.
cluster:
  options: {fencing-enabled: false}
  nodes:
    a: {attributes: {standby: "on"}}
    b: {attributes: {standby: "on"}}
    c: {}
  resources:
    - clone: dbs
      options: {promotable: true, promoted-max: 3, ordered: true}
      of: {primitive: db, agent: "ocf:heartbeat:galera"}
steps:
  - then:
      - {runs: db, on: c}
  - step: a node becomes available during a start
    when:
      - unstandby: b
      - during: {action: start db on b, event: {unstandby: a}}
    then:
      - in-order: [start db on b, start db on a]
  - step: the first primary invites the next one before its promotion has ended
    when:
      - agent-sets: {resource: db, operation: promote, on: c, node: b, name: master-db, value: 100}
      - reports: {node: c, name: master-db, value: 100}
      - during: {action: promote db on b, event: [{leader: changes}, {reports: {node: a, name: master-db, value: 100}}]}
    then:
      - in-order: [promote db on c, promote db on b, promote db on a]
  - step: a second primary loses its score during a demotion
    when:
      - reports: {node: a, name: master-db, value: -1}
      - during: {action: demote db on a, event: {reports: {node: b, name: master-db, value: -1}}}
    then:
      - in-order: [demote db on a, demote db on b]
  - step: a second node is emptied during a stop
    when:
      - standby: a
      - during: {action: stop db on a, event: {standby: b}}
    then:
      - in-order: [stop db on a, stop db on b]
