"The configured score of a node counts for every resource":
  fires:
    given: [{Node: {id: n1, score: -2000}}]
    concludes: [{NodeScoreForAllResources: [n1, -2000]}]
  silent:
    - changed: {Node: {score: 0}}

"With symmetric-cluster off, a resource runs only on nodes that a constraint allows":
  fires:
    given: [{ClusterOption: [symmetric-cluster, false]}, {Resource: web}]
    concludes: [{DefaultNodeScore: [web, -INFINITY]}]
  silent:
    - changed: {ClusterOption: [symmetric-cluster, true]}

"A removed resource runs nowhere":
  fires:
    given: [{Resource: {id: web, removed: true}}]
    concludes: [{ScoreOnAllNodes: [web, -INFINITY, being removed from the configuration]}]
  silent:
    - changed: {Resource: {removed: false}}
    - changed: {Resource: {kind: GROUP}}
    - with: {ExemptFromScoring: web}
