# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: reconnected-under-an-order
about: >
  A resource on a remote node is ordered after the connection, whose host is lost. It can stop only when the connection is back.
cluster:
  nodes: [a, b, c]
  resources:
    - {primitive: fencer, agent: "stonith:fence_dummy"}
    - {primitive: far, agent: "ocf:pacemaker:remote", operations: {monitor: 30s}}
    - {primitive: web, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}}
  constraints:
    - {locate: far, on: c, score: 10}
    - {locate: web, on: far, score: 10}
    - {order: [far, web]}
remote-nodes: connections
steps:
  - then:
      - {runs: web, on: far}
  - when:
      - loses-power: c
    then:
      - in-order: [start far, stop web on far, start web on far]
      - never: fence far
      - {runs: web, on: far}
