# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: host-lost-and-daemon-answers
about: >
  The only member that may hold the connection to a remote node is lost. The node's daemon still answers, so its service
  is stopped and moves, and the node is not fenced.
cluster:
  nodes: {a: , b: , c: , far: {kind: remote}}
  resources:
    - {primitive: fencer, agent: "stonith:fence_xvm"}
    - {primitive: far, agent: "ocf:pacemaker:remote"}
    - {primitive: web, agent: "systemd:web"}
  constraints:
    - {locate: far, on: a, score: -INFINITY}
    - {locate: far, on: b, score: -INFINITY}
    - {locate: web, on: far, score: 200}
    - {locate: web, on: b, score: 100}
always:
  - never-active-twice: web
steps:
  - then:
      - {runs: web, on: far}
  - when:
      - loses-power: c
    then:
      - in-order: [stop web on far, start web on b]
      - never: fence far
