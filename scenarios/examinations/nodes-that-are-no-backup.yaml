# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: nodes-that-are-no-backup
about: >
  A service need not be installed where the constraints never let it run. Such a node is not ready for it, but status lists no problem.
cluster:
  options: {fencing-enabled: false, symmetric-cluster: false}
  nodes: [a, b, c]
  resources:
    - {primitive: db, agent: "systemd:db"}
    - {primitive: web, agent: "systemd:web"}
  constraints:
    - {locate: db, on: a, score: 0}
    - {locate: db, on: b, score: -INFINITY}
    - {locate: web, on: a, score: 0}
    - {locate: web, on: b, score: 0}
    - {colocate: web, with: db, score: INFINITY}
steps:
  - then:
      - {runs: web, on: a}
  - when:
      - examination: {resource: web, on: b, fails: true}
      - examination: {resource: db, on: c, fails: true}
    then:
      - {not-ready-for: web, on: b}
      - {not-ready-for: db, on: c}
      - happens: nothing
