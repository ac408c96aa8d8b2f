# Tests the rule alone: what it concludes from the given facts, and which differences keep it silent.

"A resource with the option x-NAME prefers nodes whose attribute NAME is true":
  fires:
    given:
      - Resource: {id: web, options: {x-NAME: true}}
      - NodeAttribute: {node: node2, name: "NAME", value: true}
    concludes:
      - ScoreOnNode: {resource: web, node: node2, score: 100, reason: "NAME"}
  silent:
    - changed: {NodeAttribute: {value: false}}
    - changed: {Resource: {parent: web-group}}
