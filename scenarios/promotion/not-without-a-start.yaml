# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: not-without-a-start
about: >
  An instance that cannot start is not promoted, and neither does a resource start that needs its promotion.
cluster:
  options: {fencing-enabled: false}
  nodes: [a, b]
  resources:
    - {primitive: disk, agent: "ocf:pacemaker:Dummy", options: {target-role: Stopped}}
    - {clone: dbs, options: {promotable: true}, of: {primitive: db, agent: "ocf:pacemaker:Stateful"}}
    - {primitive: web, agent: "ocf:pacemaker:Dummy"}
  constraints:
    - {order: [disk, dbs], symmetrical: false}
    - {order: [promote dbs, start web]}
steps:
  - when:
      - reports: {node: a, name: master-db, value: 10}
    then:
      - never: [start db, promote db, start web]
  - when:
      - resource-options: {resource: disk, values: {target-role: Started}}
    then:
      - in-order: [start disk, start db on a, promote db on a, start web]
