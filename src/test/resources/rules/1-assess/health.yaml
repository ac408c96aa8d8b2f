"With health strategy migrate-on-red, only red counts":
  fires:
    given: [{ClusterOption: [node-health-strategy, migrate-on-red]}]
    concludes: [{HealthColourScores: [-INFINITY, 0, 0]}]
  silent:
    - changed: {ClusterOption: {value: none}}

"With health strategy only-green, yellow is as bad as red":
  fires:
    given: [{ClusterOption: [node-health-strategy, only-green]}]
    concludes: [{HealthColourScores: [-INFINITY, -INFINITY, 0]}]
  silent:
    - changed: {ClusterOption: {value: migrate-on-red}}

"With health strategy progressive or custom, options set the score of each colour":
  fires:
    given:
      - ClusterOption: &strategy [node-health-strategy, custom]
      - ClusterOption: [node-health-red, -100]
      - ClusterOption: [node-health-yellow, -10]
      - ClusterOption: [node-health-green, 5]
    concludes: [{HealthColourScores: [-100, -10, 5]}]
  silent:
    - without: {ClusterOption: [node-health-strategy, custom]}

"Each health attribute of a node is scored by the health strategy":
  fires:
    given: [{HealthColourScores: [-100, -10, 5]}, {NodeAttribute: [n1, "#health-disk", yellow]}]
    concludes: [{HealthAttributeScore: [n1, "#health-disk", -10]}]
  silent:
    - changed: {NodeAttribute: {name: disk}}
    - changed: {NodeAttribute: {value: unwell}}

"With health strategy progressive, every node starts from node-health-base":
  fires:
    given:
      - ClusterOption: [node-health-strategy, progressive]
      - ClusterOption: [node-health-base, 50]
      - Node: n1
    concludes: [{HealthAttributeScore: [n1, node-health-base, 50]}]
  silent:
    - without: {ClusterOption: [node-health-strategy, progressive]}

"The health of a node is the sum of the scores of its health attributes":
  fires:
    given:
      - Node: n1
      - HealthAttributeScore: [n1, "#health-disk", -10]
      - HealthAttributeScore: [n1, "#health-fan", 5]
    concludes: [{NodeHealth: [n1, -5]}]
  silent:
    - changed: {Node: {id: n2}}

"A node with any red health attribute is shown as red":
  fires:
    given:
      - HealthColourScores: [-100, -10, 5]
      - Node: n1
      - NodeAttribute: [n1, "#health-disk", red]
    concludes: [{HealthColour: [n1, red]}]
  silent:
    - changed: {NodeAttribute: {value: yellow}}
    - changed: {NodeAttribute: {value: "-99"}}
    - changed: {NodeAttribute: {name: disk}}
    - changed: {NodeAttribute: {node: n2}}

"A node with any yellow health attribute and no red one is shown as yellow":
  fires:
    given:
      - HealthColourScores: [-100, -10, 5]
      - Node: n1
      - NodeAttribute: [n1, "#health-disk", "-10"]
    concludes: [{HealthColour: [n1, yellow]}]
  silent:
    - changed: {NodeAttribute: {value: "-9"}}
    - changed: {NodeAttribute: {name: disk}}
    - changed: {NodeAttribute: {node: n2}}
    - with: {NodeAttribute: [n1, "#health-fan", red]}
