# yaml-language-server: $schema=../schema/scenario.schema.json
scenario: backup-without-ticket
about: A backup keeps neither a service nor the promoted role at a site that has lost its ticket.
cluster:
  options: {fencing-enabled: false}
  nodes: [n1, n2]
  resources:
    - {primitive: mail, agent: "ocf:pacemaker:Dummy"}
    - clone: db
      options: {promotable: true}
      of: {primitive: replica, agent: "ocf:pacemaker:Stateful"}
  constraints:
    - {ticket: site, resource: mail}
    - {ticket: site, resource: db, role: Promoted}
    - {locate: db, on: n1, score: 100, role: Promoted}
    - {locate: mail, on: n2, score: 100}
  tickets: {site: granted}
steps:
  - then:
      - {runs: db, on: n1, role: Promoted}
      - {runs: mail, on: n2}
  - when:
      - reports: {node: n1, name: backup, value: db}
      - reports: {node: n2, name: backup, value: mail}
      - ticket: {name: site, is: revoked}
    then:
      - stopped: mail
      - {runs: db, on: [n1, n2], role: Unpromoted}
  - step: an unpromoted instance needs no ticket, so it is still held
    when: [{standby: n1}]
    then: [{happens: nothing}]
