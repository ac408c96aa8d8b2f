"A managed unit that was started from outside while another node runs it is a foreign copy":
  fires:
    given:
      - ForeignStart: [web, n2, n1]
      - HistorySummary: {resource: web, node: n1, role: STARTED}
      - HistorySummary: {resource: web, node: n2, role: STARTED}
      - Resource: web
    concludes: [{ForeignCopy: [web, n2]}]
  silent:
    - changed: {HistorySummary: {resource: web, node: n1, role: STOPPED}}
    - changed: {HistorySummary: {resource: web, node: n2, role: STOPPED}}
    - changed: {Resource: {options: {multiple-active: stop_start}}}
    - with: {AcceptedAsFound: web}
    - with: {InMaintenance: n1}
    - with: {InMaintenance: n2}
    - with: {LeftWithRunningServices: n2}

"A foreign copy is stopped":
  fires:
    given: [{ForeignCopy: [web, n2]}]
    concludes: [{UnconditionalStop: [web, n2, true]}]
  silent:
    - without: ForeignCopy
