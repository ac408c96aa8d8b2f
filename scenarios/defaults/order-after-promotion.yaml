# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: order-after-promotion
about: An order without a second action delays the start of a service that cannot be promoted.
cluster:
  nodes: {a: {attributes: {master-db: 10}}, b: {attributes: {master-db: 5}}}
  witnesses: [w]
  resources:
    - {clone: db-clone, options: {promotable: true}, of: {primitive: db, agent: "ocf:pacemaker:Stateful"}}
    - {primitive: web, agent: "systemd:nginx"}
    - {primitive: power, agent: "stonith:fence_apc", parameters: {pcmk_host_list: "a,b"}}
  constraints:
    - {order: [promote db-clone, web]}
steps:
  - then:
      - in-order: [promote db, start web]
