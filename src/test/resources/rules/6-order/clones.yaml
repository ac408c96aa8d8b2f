"The instances of an ordered clone start by number, and stop in reverse":
  fires:
    given:
      - CloneOptions: {resource: dbs, ordered: true}
      - Resource: {id: "db:0", parent: dbs, instance: 0}
      - Resource: {id: "db:1", parent: dbs, instance: 1}
    concludes:
      - Precedes: ["db:0", start, "db:1", start, false, ""]
      - Precedes: ["db:1", stop, "db:0", stop, false, ""]
  silent:
    - changed: {CloneOptions: {ordered: false}}

"The instances of an ordered clone are promoted by number, and demoted in reverse":
  fires:
    given:
      - CloneOptions: {resource: dbs, ordered: true, promotable: true}
      - Resource: {id: "db:0", parent: dbs, instance: 0}
      - Resource: {id: "db:1", parent: dbs, instance: 1}
    concludes:
      - Precedes: ["db:0", promote, "db:1", promote, false, ""]
      - Precedes: ["db:1", demote, "db:0", demote, false, ""]
  silent:
    - changed: {CloneOptions: {promotable: false}}

"A clone is unavailable in a role that none of its instances has":
  fires:
    given: [{CloneOptions: dbs}]
    concludes:
      - Unavailable: [dbs, STARTED]
      - Unavailable: [dbs, PROMOTED]
  silent:
    - with: {Resource: {id: "db:0", parent: dbs, instance: 0}}

"A clone is unavailable in a role that fewer instances have than its clone-min":
  fires:
    given:
      - CloneOptions: {resource: dbs, cloneMin: 1}
      - DependsOn: [web, STARTED, dbs, STARTED, false, true]
    concludes: [{Unavailable: [dbs, STARTED]}]
  silent:
    - with: {Resource: {id: "db:0", parent: dbs, instance: 0}}
    - changed: {CloneOptions: {cloneMin: 0}}

"A cloned group is unavailable in a role that fewer instances have than its clone-min":
  fires:
    given:
      - CloneOptions: {resource: dbs, cloneMin: 2}
      - Resource: {id: "db:0", parent: dbs, kind: GROUP}
      - DependsOn: [web, STARTED, dbs, STARTED, false, true]
    concludes: [{Unavailable: [dbs, STARTED]}]
  silent:
    - changed: {CloneOptions: {cloneMin: 1}}
    - changed: {Resource: {kind: PRIMITIVE}}

"An order without require-all is satisfied by any instance of a clone":
  fires:
    given:
      - OrderPair: &order {first: db, firstAction: start, next: web, nextAction: start, kind: MANDATORY, symmetry: FORWARD}
      - Resource: {id: db, kind: CLONE}
    concludes: [{InstanceScope: [*order, false]}]
  silent:
    - changed: {OrderPair: {requireAll: true}}

"An order after a clone with clone-min is satisfied by any instances of that number":
  fires:
    given:
      - OrderPair: &order {first: db, firstAction: start, next: web, nextAction: start, kind: MANDATORY, symmetry: FORWARD}
      - CloneOptions: {resource: db, cloneMin: 2}
    concludes: [{InstanceScope: [*order, false]}]
  silent:
    - changed: {CloneOptions: {cloneMin: 0}}

"An interleaved clone or bundle depends on another one node by node":
  fires:
    given:
      - OrderPair: &order {first: db, firstAction: start, next: web, nextAction: start, kind: MANDATORY, symmetry: FORWARD, requireAll: true}
      - Resource: {id: web, kind: BUNDLE, options: {interleave: "true"}}
      - Resource: {id: db, kind: CLONE}
    concludes: [{InstanceScope: [*order, true]}]
  silent:
    - changed: {OrderPair: {requireAll: false}}
    - with: {CloneOptions: {resource: db, cloneMin: 2}}

"An interleaved instance needs the instance on its own node":
  fires:
    given:
      - InstanceScope: [{first: db, next: web}, true]
      - DependsOn: [web, STARTED, db, STARTED, false, true]
    concludes: [{DependsOn: [web, STARTED, db, STARTED, true, true]}]
  silent:
    - changed: {InstanceScope: {sameNode: false}}

"An interleaved instance restarts with the instance on its own node":
  fires:
    given: [{InstanceScope: [{first: db, next: web, symmetry: FORWARD}, true]}]
    concludes: [{RestartsWith: [web, STARTED, db, STARTED, true]}]
  silent:
    - changed: {InstanceScope: {sameNode: false}}
