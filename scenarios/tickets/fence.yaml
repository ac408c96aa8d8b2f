# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: fence
about: >
  With loss-policy fence, the node where the resource runs is fenced at once when the ticket is lost, and nothing
  that needs the ticket starts elsewhere.
cluster:
  nodes: [a, b, c]
  resources:
    - {primitive: device, agent: "stonith:fence_dummy"}
    - {primitive: web, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}}
  constraints:
    - {ticket: site-1, resource: web, loss-policy: fence}
    - {locate: web, on: b, score: 10}
    - {locate: device, on: a, score: 10}
  tickets: {site-1: granted}
always:
  - never-active-twice: web
steps:
  - then:
      - {runs: web, on: b}
  - when:
      - ticket: {name: site-1, is: revoked}
    then:
      - happens: fence b
      - never: stop web
      - stopped: web
      - {because: fence b, says: ticket}
