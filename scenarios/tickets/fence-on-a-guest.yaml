# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: fence-on-a-guest
about: >
  With loss-policy fence, a guest node is fenced by stopping its machine. Its host is not fenced.
cluster:
  nodes: [a, b]
  resources:
    - {primitive: device, agent: "stonith:fence_dummy"}
    - {primitive: vm, agent: "ocf:pacemaker:Dummy", options: {remote-node: guest}}
    - {primitive: web, agent: "ocf:pacemaker:Dummy"}
  constraints:
    - {ticket: site, resource: web, loss-policy: fence}
    - {locate: vm, on: b, score: 100}
    - {locate: web, on: guest, score: INFINITY}
  tickets: {site: granted}
steps:
  - then:
      - {runs: web, on: guest}
  - when:
      - ticket: {name: site, is: revoked}
    then:
      - happens: stop vm on b
      - stopped: web
      - never: fence b
