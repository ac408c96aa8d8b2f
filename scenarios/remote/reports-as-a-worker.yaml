# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: reports-as-a-worker
about: >
  A remote node reports to the leader. Its loss is noticed without a monitor of its connection, and it returns without a cleanup.
cluster:
  nodes: {a: , b: , c: , far: {kind: remote}}
  resources:
    - {primitive: fencer, agent: "stonith:fence_xvm"}
    - {primitive: far, agent: "ocf:pacemaker:remote"}
    - {primitive: web, agent: "systemd:web"}
  constraints:
    - {locate: web, on: far, score: 200}
always:
  - never-active-twice: web
steps:
  - then:
      - {runs: web, on: far}
  - when:
      - loses-power: far
    then:
      - in-order: [fence far, start web]
  - when:
      - comes-up: far
    then:
      - {runs: web, on: far}
