"A container of a bundle runs only while its address does":
  fires:
    given: [{BundleReplica: [app, box, ip]}]
    concludes: [{DependsOn: [box, STARTED, ip, STARTED, false, true]}]
  silent:
    - changed: {BundleReplica: {address: ""}}

"A container of a bundle starts after its address, and stops before it":
  fires:
    given: [{BundleReplica: [app, box, ip]}]
    concludes:
      - Precedes: [ip, start, box, start, true, ""]
      - Precedes: [box, stop, ip, stop, true, ""]
  silent:
    - changed: {BundleReplica: {address: ""}}

"A bundle is unavailable if all its containers are":
  fires:
    given: [{Resource: {id: app, kind: BUNDLE}}]
    concludes: [{Unavailable: [app, STARTED]}]
  silent:
    - with: {BundleReplica: [app, box]}

"A bundle is unavailable if the resource inside it is":
  fires:
    given:
      - Resource: {id: dbs, kind: CLONE, parent: app}
      - Unavailable: [dbs, PROMOTED]
    concludes: [{Unavailable: [app, PROMOTED]}]
  silent:
    - changed: {Resource: {parent: ""}}
