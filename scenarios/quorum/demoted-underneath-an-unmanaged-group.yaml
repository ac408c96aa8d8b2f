# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: demoted-underneath-an-unmanaged-group
about: >
  An unmanaged group is ordered after the promoted role of a database. That usually keeps the instance promoted, but
  without quorum it is demoted, because the other partition may promote its own.
quorum: given
cluster:
  options: {fencing-enabled: false, no-quorum-policy: demote}
  nodes: [a]
  resources:
    - {clone: dbs, options: {promotable: true}, of: {primitive: db, agent: "ocf:pacemaker:Stateful"}}
    - {group: site, members: [{primitive: web, agent: "ocf:pacemaker:Dummy"}]}
  constraints:
    - {locate: dbs, on: a, role: Promoted, score: 10}
    - {order: [promote dbs, start site]}
steps:
  - then:
      - in-order: [promote db on a, start web on a]
  - when:
      - resource-options: {resource: site, values: {is-managed: false}}
      - quorum: lost
    then:
      - happens: demote db on a
      - never: stop web
