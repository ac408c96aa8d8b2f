"A resource that an idle node cannot probe for lack of a secret is stopped only there":
  fires:
    given:
      - RecordedResult: {resource: web, node: n2, historyId: web@n2, operation: probe, status: 11, rc: 1, order: 1}
      - HistorySummary: {resource: web, node: n1, historyId: web@n1, role: STARTED, failureResponse: IGNORE}
      - HistorySummary: {resource: web, node: n2, historyId: web@n2, role: STARTED, failureResponse: RESTART}
      - Online: n1
    concludes: [{ForeignCopy: [web, n2]}]
  silent:
    - changed: {RecordedResult: {status: 4}}
    - with: {RecordedResult: {number: 9, resource: web, node: n2, historyId: web@n2, operation: start, order: 2}}
    - changed: {HistorySummary: {resource: web, node: n1, role: STOPPED}}
    - changed: {HistorySummary: {resource: web, node: n1, failureResponse: RESTART}}
    - without: Online
    - with: {AcceptedAsFound: web}
    - with: {InMaintenance: n1}
