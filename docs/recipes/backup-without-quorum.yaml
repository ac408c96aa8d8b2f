# yaml-language-server: $schema=../schema/scenario.schema.json
scenario: backup-without-quorum
about: A backup does not keep an instance promoted against no-quorum-policy demote.
cluster:
  options: {fencing-enabled: false, no-quorum-policy: demote}
  nodes: [n1, n2, n3]
  resources:
    - clone: db
      options: {promotable: true}
      of: {primitive: replica, agent: "ocf:pacemaker:Stateful"}
  constraints:
    - {locate: db, on: n1, score: 100, role: Promoted}
steps:
  - then:
      - {runs: db, on: n1, role: Promoted}
  - when:
      - reports: {node: n1, name: backup, value: db}
      - quorum: lost
    then:
      - {runs: db, on: [n1, n2, n3], role: Unpromoted}
