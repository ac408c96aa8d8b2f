"A failed demotion by a role command is never ignored":
  fires:
    given:
      - ClassifiedResult: [&h {resource: db, node: n1, operation: demote, rc: 1}, FAILURE]
      - Resource: {id: db, options: {drover-role.query: role}}
      - Operation: {resource: db, name: monitor, options: {role: Promoted, on-fail: ignore}}
    concludes: [{ToleratedFailure: [*h]}]
  silent:
    - changed: {Resource: {options: {}}}
    - with: {Operation: {resource: db, name: demote, options: {on-fail: fence}}}
