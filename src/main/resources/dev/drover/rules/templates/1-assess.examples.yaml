# Tests the rule alone: what it concludes from the given facts, and which differences keep it silent.

"A node whose attribute NAME is true is in standby":
  fires:
    given:
      - NodeAttribute: {node: node1, name: "NAME", value: true}
    concludes:
      - Standby: {node: node1}
  silent:
    - changed: {NodeAttribute: {value: false}}
