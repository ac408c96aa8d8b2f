# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: stopped-member-on-another-node
about: >
  A member of a group stops with the member before it, even if they need not share a node.
cluster:
  options: {fencing-enabled: false}
  nodes: [a, b]
  resources:
    - group: site
      options: {collocated: false}
      members:
        - {primitive: db, agent: "systemd:db"}
        - {primitive: web, agent: "systemd:web"}
steps:
  - then:
      - in-order: [start db, start web]
  - when:
      - resource-options: {resource: db, values: {target-role: Stopped}}
    then:
      - in-order: [stop web, stop db]
      - stopped: site
