scenario: stopped-in-a-bundle
about: >
  A held service stops if its bundle loses its ticket.
cluster:
  nodes: [a, b]
  resources:
    - {primitive: device, agent: "stonith:fence_ipmilan"}
    - bundle: box
      container: {engine: podman, image: "db:1", replicas: 1, promoted-max: 1}
      network: {ip-range-start: 192.0.2.10}
      of: {primitive: db, agent: "ocf:pacemaker:Stateful"}
  constraints:
    - {ticket: site, resource: box}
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
      - happens: stop db
      - stopped: box
