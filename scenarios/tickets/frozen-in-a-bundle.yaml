# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: frozen-in-a-bundle
about: >
  With loss-policy freeze for the promoted role of a bundle, its service stays promoted.
cluster:
  nodes: [a, b]
  resources:
    - {primitive: device, agent: "stonith:fence_dummy"}
    - bundle: box
      container: {engine: podman, image: "db:1", replicas: 1, promoted-max: 1}
      network: {ip-range-start: 192.0.2.10}
      of: {primitive: db, agent: "ocf:pacemaker:Stateful"}
  constraints:
    - {ticket: site, resource: box, role: Promoted, loss-policy: freeze}
    - {locate: box, on: b, score: 100}
  tickets: {site: granted}
steps:
  - when:
      - agent-sets: {resource: db, operation: start, name: master-db, value: 10}
    then:
      - happens: promote db
  - when:
      - ticket: {name: site, is: revoked}
    then:
      - never: [demote db, stop db]
