# Tests the rule alone: what it concludes from the given facts, and which differences keep it silent.

"While the attribute NAME of a node is true, a resource with the option x-NAME does not start":
  fires:
    given:
      - NodeAttribute: {node: node1, name: "NAME", value: true}
      - Resource: {id: web, kind: PRIMITIVE, options: {x-NAME: true}}
    concludes:
      - StartNotAllowed: {resource: web, reason: NAME is true}
  silent:
    - changed: {NodeAttribute: {value: false}}
    - changed: {Resource: {options: {}}}
