"A resource that must be stopped after a failure is being recovered":
  fires:
    given: [{TimerUnit: nightly}, {Failed: [db, n1, true]}]
    concludes: [{BeingRecovered: [db, n1, STARTED, db]}]
  silent:
    - changed: {Failed: {mustStop: false}}
    - without: TimerUnit

"An instance that must be demoted after a failure is being recovered":
  fires:
    given: [{TimerUnit: nightly}, {Failed: ["db:0", n1, false]}, {Active: ["db:0", n1, PROMOTED]}]
    concludes: [{BeingRecovered: ["db:0", n1, PROMOTED, "db:0"]}]
  silent:
    - changed: {Active: {role: UNPROMOTED}}
    - without: TimerUnit

"A resource on an unclean node is being recovered":
  fires:
    given: [{TimerUnit: nightly}, {Unclean: n1}, {Active: [db, n1, STARTED]}]
    concludes: [{BeingRecovered: [db, n1, STARTED, db]}]
  silent:
    - changed: {Active: {node: n2}}
    - without: TimerUnit

"A resource is being recovered with the other members of its group":
  fires:
    given:
      - BeingRecovered: [web, n1, STARTED, db]
      - GroupMember: {group: site, member: web}
      - GroupMember: [site, nightly, web, 1]
      - Active: [nightly, n1, STARTED]
    concludes: [{BeingRecovered: [nightly, n1, STARTED, db]}]
  silent:
    - changed: {BeingRecovered: {resource: db}}
    - changed: {BeingRecovered: {role: PROMOTED}}

"A resource is being recovered with one that it is ordered after":
  fires:
    given:
      - BeingRecovered: ["db:0", n2, STARTED, disk]
      - Resource: {id: "db:0", baseName: db, outermost: db-clone}
      - Active: ["db:0", n2, UNPROMOTED]
      - OrderPair: {first: db-clone, firstAction: start, next: app, nextAction: start, kind: MANDATORY, symmetry: FORWARD}
      - Resource: app
      - Active: [app, n1, STARTED]
    concludes: [{BeingRecovered: [app, n1, STARTED, disk]}]
  silent:
    - changed: {OrderPair: {firstAction: promote}}
    - changed: {BeingRecovered: {role: PROMOTED}}
    - changed: {OrderPair: {nextAction: promote}}
    - changed: {OrderPair: {next: web}}
    - changed: {OrderPair: {symmetry: ASYMMETRICAL}}
    - changed: {OrderPair: {kind: OPTIONAL}}
    - with: [{Resource: {id: "db:1", baseName: db, outermost: db-clone}}, {Active: ["db:1", n1, UNPROMOTED]}]

"A resource is being recovered if one that it is ordered after has lost its role everywhere":
  fires:
    given:
      - TimerUnit: nightly
      - OrderPair: {first: db, firstAction: start, next: app, nextAction: start, kind: MANDATORY, symmetry: FORWARD}
      - Resource: app
      - Active: [app, n1, STARTED]
    concludes: [{BeingRecovered: [app, n1, STARTED, db]}]
  silent:
    - with: [{Resource: db}, {Active: [db, n2, STARTED]}]
    - changed: {OrderPair: {symmetry: ASYMMETRICAL}}
    - without: TimerUnit
