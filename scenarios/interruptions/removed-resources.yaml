# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: removed-resources
about: Resources that are removed from the configuration stop in their former order, also under a new leader.
cluster:
  options: {fencing-enabled: false}
  nodes:
    a: {reports: {master-db: 10}}
    b: {}
  resources:
    - group: site
      members:
        - {primitive: disk, agent: "systemd:disk"}
        - {primitive: app, agent: "systemd:app"}
        - {primitive: web, agent: "systemd:web"}
    - group: mail
      members:
        - {primitive: spool, agent: "systemd:spool"}
        - {primitive: filter, agent: "systemd:filter"}
        - {primitive: smtp, agent: "systemd:smtp"}
    - {clone: volumes, options: {ordered: true}, of: {primitive: volume, agent: "systemd:volume"}}
    - {clone: dbs, options: {promotable: true, notify: true}, of: {primitive: db, agent: "ocf:pacemaker:Stateful"}}
    - {primitive: address, agent: "ocf:pacemaker:Dummy"}
  constraints:
    - {order: [volumes, dbs]}
    - {order: [promote dbs, start address]}
steps:
  - then:
      - {runs: db, on: a, role: Promoted}
  - step: a group is removed
    when:
      - remove-resource: site
      - during: {action: stop web, event: {leader: changes}}
    then:
      - in-order: [stop web, stop app, stop disk]
  - step: members are removed from a group that remains
    when:
      - remove-resource: [filter, smtp]
    then:
      - in-order: [stop smtp, stop filter]
      - never: stop spool
  - step: clones with order constraints are removed
    when:
      - remove-resource: [address, dbs, volumes]
      - during: {action: stop db on a, event: {leader: changes}}
    then:
      - in-order: [stop address, demote db on a, stop db on a, stop volume on b, stop volume on a]
      - in-order: [stop db on b, stop volume on b]
