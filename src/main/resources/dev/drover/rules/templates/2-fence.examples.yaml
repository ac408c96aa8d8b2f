# Tests the rule alone: what it concludes from the given facts, and which differences keep it silent.

"A node whose attribute NAME is true is fenced":
  fires:
    given:
      - NodeAttribute: {node: node1, name: "NAME", value: true}
      - Online: {node: node1}
    concludes:
      - Unclean: {node: node1, reason: NAME is true}
  silent:
    - changed: {NodeAttribute: {value: false}}
    - without: Online
