scenario: custom
about: >
  With health strategy custom, options set the score of each colour, and there is no base score. If a node reports a
  number, this number is the score.
cluster:
  options:
    fencing-enabled: false
    node-health-strategy: custom
    node-health-red: -200
    node-health-yellow: -20
  nodes: [a, b]
  resources:
    - {primitive: web, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}}
    - {primitive: mail, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}}
  constraints:
    - {locate: web, on: a, score: 100}
    - {locate: mail, on: a, score: 300}
steps:
  - when: [{reports: {node: a, name: "#health-disk", value: yellow}}]
    then:
      - {runs: [web, mail], on: a}
  - when: [{reports: {node: a, name: "#health-disk", value: red}}]
    then:
      - {runs: web, on: b}
      - {runs: mail, on: a}
  - when: [{reports: {node: a, name: "#health-disk", value: -400}}]
    then:
      - {runs: mail, on: b}
