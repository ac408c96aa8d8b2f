# yaml-language-server: $schema=../schema/scenario.schema.json
scenario: backup-of-too-many
about: A backup keeps no more instances running or promoted than their clone allows.
cluster:
  options: {fencing-enabled: false}
  nodes: [n1, n2]
  resources:
    - clone: db
      options: {promotable: true, promoted-max: 2}
      of: {primitive: replica, agent: "ocf:pacemaker:Stateful"}
  constraints:
    - {locate: db, on: n1, score: 100, role: Promoted}
    - {locate: db, on: n2, score: 50, role: Promoted}
steps:
  - then:
      - {runs: db, on: [n1, n2], role: Promoted}
  - when:
      - reports: {node: n1, name: backup, value: db}
      - resource-options: {resource: db, values: {promoted-max: 1}}
    then:
      - {runs: db, on: n1, role: Promoted}
      - {runs: db, on: n2, role: Unpromoted}
  - when:
      - resource-options: {resource: db, values: {clone-max: 1}}
    then:
      - {runs: db, on: n1}
