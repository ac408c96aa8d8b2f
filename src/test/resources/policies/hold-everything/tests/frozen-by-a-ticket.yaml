scenario: frozen-by-a-ticket
about: With loss-policy freeze, held resources keep their node and role after the loss of their ticket.
cluster:
  options: {fencing-enabled: false}
  nodes: [a, b]
  resources:
    - {primitive: web, agent: "ocf:pacemaker:Dummy"}
    - clone: db
      options: {promotable: true}
      of: {primitive: replica, agent: "ocf:pacemaker:Stateful"}
  constraints:
    - {ticket: site, resource: web, loss-policy: freeze}
    - {ticket: site, resource: db, role: Promoted, loss-policy: freeze}
    - {locate: web, on: a, score: 100}
    - {locate: db, on: a, score: 100, role: Promoted}
  tickets: {site: granted}
steps:
  - then:
      - {runs: web, on: a}
  - when:
      - ticket: {name: site, is: revoked}
      - standby: a
    then:
      - {runs: web, on: a}
      - {runs: db, on: a, role: Promoted}
