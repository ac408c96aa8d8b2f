scenario: follows-a-move
cluster:
  nodes: [node1, node2]
  options: {fencing-enabled: false}
  resources:
    - {primitive: db, agent: "systemd:db"}
    - {primitive: web, agent: "systemd:web"}
  constraints:
    - {colocate: web, with: db, score: INFINITY}
steps:
  - then: [{runs: web, on: node1}]
  - when: [add-constraint: {id: cli-prefer-db, locate: db, on: node2, score: INFINITY}]
    then: [{runs: web, on: node2}]
