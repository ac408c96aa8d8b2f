# yaml-language-server: $schema=../schema/scenario.schema.json
scenario: backup-of-removed-service
about: A removed resource stops despite its backup, because the same service may start under another name.
cluster:
  options: {fencing-enabled: false}
  nodes: [n1, n2]
  resources:
    - {primitive: db, agent: "ocf:pacemaker:Dummy"}
steps:
  - then:
      - {runs: db, on: n1}
  - when:
      - reports: {node: n1, name: backup, value: db}
      - remove-resource: db
    then:
      - happens: stop db on n1
