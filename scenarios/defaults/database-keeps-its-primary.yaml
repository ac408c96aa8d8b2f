# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: database-keeps-its-primary
about: Both roles of a database are monitored. However often its primary fails, no threshold moves that role.
cluster:
  nodes: {a: {attributes: {master-db: 10}}, b: {attributes: {master-db: 5}}}
  witnesses: [w]
  resources:
    - {clone: db-clone, options: {promotable: true}, of: {primitive: db, agent: "ocf:pacemaker:Stateful"}}
    - {primitive: power, agent: "stonith:fence_apc", parameters: {pcmk_host_list: "a,b"}}
steps:
  - then:
      - {runs: db, on: a, role: Promoted}
  - when:
      - dies: {resource: db, on: a}
      - time-passes: 20s
      - dies: {resource: db, on: a}
      - time-passes: 20s
      - dies: {resource: db, on: a}
      - time-passes: 20s
      - dies: {resource: db, on: a}
      - time-passes: 20s
    then:
      - {failures: db, on: a, count: 4}
      - {runs: db, on: a, role: Promoted}
  - when:
      - dies: {resource: db, on: b}
      - time-passes: 20s
    then:
      - happens: start db on b
