# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: coordinator-last
about: >
  The leader and another node shut down, and a third node is lost. The leader leaves last, after the other node has left
  and the lost one has been fenced.
cluster:
  options: {no-quorum-policy: ignore}
  nodes: [a, b, c, d, e]
  resources:
    - {primitive: device, agent: "stonith:fence_dummy"}
    - {primitive: web, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}}
  constraints:
    - {locate: device, on: c, score: 10}
    - {locate: web, on: e, score: 10}
always:
  - never-active-twice: web
steps:
  - then:
      - {runs: web, on: e}
  - when:
      - shuts-down: [a, b]
      - loses-power: e
    then:
      - {node: a, is: offline}
      - {node: b, is: offline}
      - happens: fence e
      - {runs: web, on: d}
