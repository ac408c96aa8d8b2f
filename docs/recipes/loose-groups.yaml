# yaml-language-server: $schema=../schema/scenario.schema.json
scenario: loose-groups
about: The members of a loose group share a node if they can, and otherwise run apart.
cluster:
  options: {fencing-enabled: false}
  nodes: [n1, n2]
  resources:
    - group: shop
      options: {x-loose: true}
      members:
        - {primitive: db, agent: "ocf:pacemaker:Dummy"}
        - {primitive: web, agent: "ocf:pacemaker:Dummy"}
  constraints:
    - {locate: db, on: n2, score: -INFINITY}
steps:
  - then: [{runs: [db, web], on: n1}]
  - when: [{add-constraint: {locate: web, on: n1, score: -INFINITY}}]
    then: [{runs: db, on: n1}, {runs: web, on: n2}]
