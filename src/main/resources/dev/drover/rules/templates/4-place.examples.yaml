# Tests the rule alone: what it concludes from the given facts, and which differences keep it silent.

"A node runs at most as many services as its attribute NAME says":
  fires:
    given:
      - NodeAttribute: {node: node1, name: "NAME", value: 2}
    concludes:
      - NodeCapacity: {node: node1, name: services, amount: 2}
  silent:
    - changed: {NodeAttribute: {value: many}}
