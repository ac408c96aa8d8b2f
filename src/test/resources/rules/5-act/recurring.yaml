"An operation with an interval recurs unless it is disabled or shares its name and interval with another":
  fires:
    given: [{Operation: &o {resource: web, name: monitor, intervalMs: 10000}}]
    concludes: [{RecurringOperation: [*o]}]
  silent:
    - changed: {Operation: {intervalMs: 0}}
    - changed: {Operation: {configured: false}}
    - changed: {Operation: {name: start}}
    - changed: {Operation: {options: {enabled: false}}}
    - with: {DuplicateOperation: [web, monitor, 10000]}

"A recurring operation for no particular role runs wherever its resource is active and not promoted":
  fires:
    given:
      - Operation: &o {resource: web, name: monitor, intervalMs: 10000}
      - RecurringOperation: [*o]
      - RecurringOperationsOn: ["web:0", web, n1, STARTED]
    concludes:
      - RunRecurring: ["web:0", *o, n1]
  silent:
    - changed: {Operation: {options: {role: Started}}}
    - changed: {RecurringOperationsOn: {baseName: other}}
    - changed: {RecurringOperationsOn: {role: PROMOTED}}

"A recurring operation for no particular role is cancelled where its resource is promoted":
  fires:
    given:
      - Operation: &o {resource: web, name: monitor, intervalMs: 10000}
      - RecurringOperation: [*o]
      - RecurringOperationsOn: ["web:0", web, n1, PROMOTED]
    concludes:
      - CancelRecurring: ["web:0", *o, n1]
  silent:
    - changed: {Operation: {options: {role: Started}}}
    - changed: {RecurringOperationsOn: {baseName: other}}
    - changed: {RecurringOperationsOn: {role: UNPROMOTED}}

"A recurring operation for a role runs where its resource has that role":
  fires:
    given:
      - Operation: &o {resource: db, name: monitor, intervalMs: 10000, options: {role: Promoted}}
      - RecurringOperation: [*o]
      - RecurringOperationsOn: ["db:0", db, n1, PROMOTED]
    concludes:
      - RunRecurring: ["db:0", *o, n1]
  silent:
    - changed: {Operation: {options: {role: Unpromoted}}}
    - changed: {Operation: {options: {}}}
    - changed: {RecurringOperationsOn: {baseName: other}}

"A recurring operation for a role is cancelled where its resource no longer has that role":
  fires:
    given:
      - Operation: &o {resource: db, name: monitor, intervalMs: 10000, options: {role: Promoted}}
      - RecurringOperation: [*o]
      - RecurringOperationsOn: ["db:0", db, n1, UNPROMOTED]
    concludes:
      - CancelRecurring: ["db:0", *o, n1]
  silent:
    - changed: {Operation: {options: {role: Unpromoted}}}
    - changed: {Operation: {options: {role: Stopped}}}
    - changed: {Operation: {options: {}}}
    - changed: {RecurringOperationsOn: {baseName: other}}

"A recurring operation for the stopped role runs on every node where its resource should not be":
  fires:
    given:
      - Operation: &o {resource: web, name: monitor, intervalMs: 20000, options: {role: Stopped}}
      - RecurringOperation: [*o]
      - Resource: web
      - Node: n2
    concludes:
      - RunRecurringForStopped: [web, *o, n2]
  silent:
    - changed: {Operation: {options: {role: Started}}}
    - changed: {Resource: {anonymous: true}}
    - changed: {Resource: {kind: GROUP}}
    - with: {InMaintenance: n2}
    - with: {GetsNoMonitors: web}
    - with: {Placed: [web, n2, STARTED]}

"A recurring operation for the stopped role is cancelled where its resource is to be active":
  fires:
    given:
      - Operation: &o {resource: web, name: monitor, intervalMs: 20000, options: {role: Stopped}}
      - RecurringOperation: [*o]
      - Resource: web
      - Placed: [web, n1, STARTED]
    concludes:
      - CancelRecurring: [web, *o, n1]
  silent:
    - changed: {Operation: {options: {role: Started}}}
    - changed: {Resource: {anonymous: true}}
    - changed: {Resource: {kind: GROUP}}
    - changed: {Placed: {node: ""}}
    - with: {GetsNoMonitors: web}

"The recurring operations of a resource run on its node, unless it is blocked or in maintenance":
  fires:
    given: [{Placed: ["web:0", n1, STARTED, web]}]
    concludes: [{RecurringOperationsOn: ["web:0", web, n1, STARTED]}]
  silent:
    - changed: {Placed: {node: ""}}
    - with: {GetsNoMonitors: "web:0"}
    - with: {InMaintenance: n1}
