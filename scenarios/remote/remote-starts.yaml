# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: remote-starts
about: >
  A remote node is reached over a connection that runs on a member. The connection starts before anything on the remote
  node does.
cluster:
  options: {startup-fencing: false}
  nodes: {a: , b: , far: {kind: remote}}
  resources:
    - {primitive: far, agent: "ocf:pacemaker:remote", operations: {monitor: 20s}}
    - {primitive: web, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}}
    - {primitive: fencer, agent: "stonith:fence_xvm"}
  constraints:
    - {locate: web, on: far, score: INFINITY}
remote-nodes: connections
steps:
  - then:
      - in-order: [start far on a, start web on far]
