# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: fence-on-an-unmanaged-guest
about: With loss-policy fence, the services on a guest node stop if its machine is unmanaged, and so cannot be restarted.
cluster:
  nodes: [a, b]
  resources:
    - {primitive: device, agent: "stonith:fence_ipmilan"}
    - {primitive: vm, agent: "ocf:pacemaker:Dummy", options: {remote-node: guest}}
    - group: shop
      members:
        - {primitive: db, agent: "ocf:pacemaker:Dummy"}
        - {primitive: web, agent: "ocf:pacemaker:Dummy"}
    - {primitive: mail, agent: "ocf:pacemaker:Dummy"}
  constraints:
    - {ticket: site, resource: db, loss-policy: fence}
    - {locate: vm, on: b, score: 100}
    - {locate: shop, on: guest, score: INFINITY}
    - {locate: mail, on: guest, score: INFINITY}
  tickets: {site: granted}
steps:
  - then:
      - {runs: shop, on: guest}
  - when:
      - resource-options: {resource: vm, values: {is-managed: false}}
    then:
      - {runs: shop, on: guest}
  - when:
      - ticket: {name: site, is: revoked}
    then:
      - in-order: [stop web on guest, stop db on guest]
      - stopped: shop
      - never: [stop vm, stop mail, fence b]
