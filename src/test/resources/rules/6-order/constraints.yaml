"The actions of a mandatory order always happen in that order":
  fires:
    given: [{OrderPair: {first: db, firstAction: start, next: web, nextAction: start, kind: MANDATORY, symmetry: FORWARD}}]
    concludes: [{Precedes: [db, start, web, start, true, ""]}]
  silent:
    - changed: {OrderPair: {kind: OPTIONAL}}

"The opposite actions of a symmetrical mandatory order always happen in reverse":
  fires:
    given: [{OrderPair: {first: web, firstAction: stop, next: db, nextAction: stop, kind: MANDATORY, symmetry: INVERSE}}]
    concludes: [{Precedes: [web, stop, db, stop, true, ""]}]
  silent:
    - changed: {OrderPair: {symmetry: FORWARD}}

"The actions of an optional order happen in that order if both are performed":
  fires:
    given: [{OrderPair: {first: db, firstAction: start, next: web, nextAction: start, kind: OPTIONAL, symmetry: FORWARD}}]
    concludes: [{Precedes: [db, start, web, start, false, ""]}]
  silent:
    - changed: {OrderPair: {kind: MANDATORY}}

"The actions of a serializing order happen one after the other":
  fires:
    given: [{OrderPair: {first: db, firstAction: start, next: web, nextAction: start, kind: SERIALIZE, symmetry: FORWARD}}]
    concludes: [{Precedes: [db, start, web, start, false, ""]}]
  silent:
    - changed: {OrderPair: {kind: MANDATORY}}

"After a symmetrical mandatory order, a resource keeps its role only while the first one does":
  fires:
    given: [{OrderPair: {first: db, firstAction: start, next: web, nextAction: start, kind: MANDATORY, symmetry: FORWARD}}]
    concludes: [{DependsOn: [web, STARTED, db, STARTED, false, true]}]
  silent:
    - changed: {OrderPair: {symmetry: ASYMMETRICAL}}
    - with: {RunsWithout: [web, db]}

"After an asymmetrical mandatory order, a resource needs the first one only to take its role":
  fires:
    given: [{OrderPair: {first: db, firstAction: start, next: web, nextAction: start, kind: MANDATORY, symmetry: ASYMMETRICAL}}]
    concludes: [{DependsOn: [web, STARTED, db, STARTED, false, false]}]
  silent:
    - changed: {OrderPair: {symmetry: FORWARD}}
    - with: {RunsWithout: [web, db]}

"After a symmetrical mandatory order, a resource restarts with the first one":
  fires:
    given: [{OrderPair: &order {first: db, firstAction: start, next: web, nextAction: start, kind: MANDATORY, symmetry: FORWARD}}]
    concludes: [{RestartsWith: [web, STARTED, db, STARTED, false]}]
  silent:
    - changed: {OrderPair: {nextAction: stop}}
    - with: {InstanceScope: [*order, true]}

"A resource follows all members of a set that start, even if any one of them is enough":
  fires:
    given:
      - OrderPair: {id: in, first: db, firstAction: start, nextAnyOf: set}
      - OrderPair: {id: out, firstAnyOf: set, next: web, nextAction: start}
    concludes: [{Precedes: [db, start, web, start, false, ""]}]
  silent:
    - without: {OrderPair: [out]}

"After a set without require-all, a resource needs any one member of the set":
  fires:
    given: [{OrderPair: {firstAnyOf: set, next: web, nextAction: start, kind: MANDATORY, symmetry: FORWARD}}]
    concludes: [{DependsOn: [web, STARTED, set, STARTED, false, true]}]
  silent:
    - changed: {OrderPair: {kind: OPTIONAL}}

"A set without require-all is unavailable if all its members are":
  fires:
    given: [{OrderPair: {id: out, firstAnyOf: set, next: web}}]
    concludes: [{Unavailable: [set, STARTED]}]
  silent:
    - with: {OrderPair: {id: in, first: db, firstAction: start, nextAnyOf: set}}
