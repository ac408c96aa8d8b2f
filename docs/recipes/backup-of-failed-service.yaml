# yaml-language-server: $schema=../schema/scenario.schema.json
scenario: backup-of-failed-service
about: A backup does not hold a single service on a node where it has failed too often.
cluster:
  nodes: [a, b]
  resources:
    - {primitive: power, agent: "stonith:fence_dummy"}
    - {primitive: store, agent: "systemd:store", options: {migration-threshold: 1}, operations: {monitor: 10s}}
  constraints:
    - {locate: store, on: a, score: 20}
steps:
  - then:
      - {runs: store, on: a}
  - when:
      - reports: {node: a, name: backup, value: store}
      - fails: {resource: store, operation: monitor, code: 7}
    then:
      - {runs: store, on: b}
