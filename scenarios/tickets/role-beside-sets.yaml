# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: role-beside-sets
about: The role of a ticket constraint applies to the promotable resources of its sets. The others need the ticket to run at all.
cluster:
  nodes: {a: {attributes: {master-db: 10}}, b: {}, c: {}}
  tickets: {site: granted}
  resources:
    - {clone: dbs, options: {promotable: true}, of: {primitive: db, agent: "ocf:pacemaker:Stateful"}}
    - {primitive: address, agent: "ocf:pacemaker:Dummy"}
    - {primitive: pdu, agent: "stonith:fence_apc", parameters: {pcmk_host_list: "a,b,c"}}
  constraints:
    - {ticket: site, sets: [[dbs, address]], role: Promoted, loss-policy: demote}
steps:
  - then:
      - {runs: dbs, on: a, role: Promoted}
  - when:
      - ticket: {name: site, is: revoked}
    then:
      - {runs: dbs, on: [a, b, c], role: Unpromoted}
      - stopped: address
