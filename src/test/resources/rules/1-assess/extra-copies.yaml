"After a takeover without fencing, the copy on the returning member is the extra one":
  fires:
    given:
      - TakenOverWithoutFencing: n2
      - HistorySummary: {resource: web, node: n1, role: STARTED}
      - HistorySummary: {resource: web, node: n2, role: STARTED}
    concludes: [{ForeignCopy: [web, n2]}]
  silent:
    - changed: {HistorySummary: {resource: web, node: n1, role: STOPPED}}
    - changed: {HistorySummary: {resource: web, node: n2, role: STOPPED}}
    - with: {TakenOverWithoutFencing: n1}
    - with: {AcceptedAsFound: web}
    - with: {InMaintenance: n1}
    - with: {InMaintenance: n2}
