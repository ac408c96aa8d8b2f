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

"An unpromoted service whose role query says promoted is never ignored":
  fires:
    given:
      - ClassifiedResult: [&m {resource: db, node: n1, operation: monitor, intervalMs: 10000, rc: 8}, FAILURE]
      - Resource: {id: db, options: {drover-role.query: role}}
      - Operation: {resource: db, name: monitor, intervalMs: 10000, options: {on-fail: ignore}}
    concludes: [{ToleratedFailure: [*m]}]
  silent:
    - changed: {Resource: {options: {}}}
    - changed: {Operation: {options: {role: Promoted, on-fail: ignore}}}

"A service with role commands that has exited is restarted, because a demotion cannot recover it":
  fires:
    given:
      - ClassifiedResult: [&e {resource: db, node: n1, operation: monitor, intervalMs: 10000, rc: 7}, FAILURE]
      - Resource: {id: db, options: {drover-role.query: role}}
      - Operation: {resource: db, name: monitor, intervalMs: 10000, options: {role: Promoted, on-fail: demote}}
    concludes: [{ToleratedFailure: [*e]}]
  silent:
    - changed: {Resource: {options: {}}}
    - changed: {Operation: {options: {role: Promoted, on-fail: fence}}}
