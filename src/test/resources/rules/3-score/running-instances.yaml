"An instance runs once its start has finished, until it fails in a way that needs a stop":
  fires:
    given: [{Resource: {id: "db:0", kind: PRIMITIVE, promotable: true}}, {Active: ["db:0", n1, PROMOTED]}]
    concludes: [{RunningInstance: ["db:0", n1, true]}]
  silent:
    - with: {HistorySummary: {resource: "db:0", node: n1, starting: true}}
    - with: {Failed: ["db:0", n1, true]}
    - changed: {Resource: {promotable: false}}
