# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: makes-way-with-a-node-in-standby
about: >
  A resource makes way for a dependent whose other nodes cannot run resources.
cluster:
  options: {fencing-enabled: false}
  defaults: {resource: {resource-stickiness: 100}}
  nodes: [a, b, c]
  resources:
    - {primitive: web, agent: "systemd:web"}
    - {primitive: backup, agent: "systemd:backup"}
  constraints:
    - {colocate: backup, with: web, score: -INFINITY}
    - {locate: backup, on: b, score: -INFINITY}
steps:
  - then:
      - {runs: web, on: a}
      - {runs: backup, on: c}
  - when:
      - standby: c
    then:
      - {runs: web, on: b}
      - {runs: backup, on: a}
