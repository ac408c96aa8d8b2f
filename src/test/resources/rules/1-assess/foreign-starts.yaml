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

"A managed signer that was started from outside without its handover is a foreign copy":
  fires:
    given:
      - NoticedStart: [peer, n2]
      - HistorySummary: {resource: peer, node: n2, role: STARTED}
      - Signer: {resource: peer, role: STARTED}
      - HandoverState: {resource: peer, node: n2}
    concludes: [{ForeignCopy: [peer, n2]}]
  silent:
    - changed: {HistorySummary: {role: STOPPED}}
    - changed: {Signer: {role: PROMOTED}}
    - changed: {HandoverState: {signedLast: true}}
    - changed: {HandoverState: {skipped: true}}
    - changed: {HandoverState: {blockTimeMs: 1}}
    - with: {HistorySummary: {resource: peer, node: n1, role: STARTED}}
    - with: {AcceptedAsFound: peer}
    - with: {InMaintenance: n2}
    - with: {LeftWithRunningServices: n2}

"A foreign copy is stopped":
  fires:
    given: [{ForeignCopy: [web, n2]}]
    concludes: [{UnconditionalStop: [web, n2, true]}]
  silent:
    - without: ForeignCopy
