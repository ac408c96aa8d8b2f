# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: fenced-for-a-service
about: >
  A remote node with a working connection is fenced for a failed service. The connection is lost with the node, and nothing
  is probed there until the node returns.
cluster:
  options: {startup-fencing: false}
  nodes: {a: , b: , far: {kind: remote}}
  resources:
    - {primitive: fencer, agent: "stonith:fence_xvm"}
    - {primitive: far, agent: "ocf:pacemaker:remote", operations: {monitor: 20s}}
    - {primitive: web, agent: "ocf:pacemaker:Dummy", operations: [{operation: monitor, interval: 10s, on-fail: fence}]}
  constraints:
    - {locate: web, on: far, score: 200}
remote-nodes: connections
steps:
  - then:
      - {runs: web, on: far}
  - when:
      - dies: web
      - time-passes: 1min
    then:
      - in-order: [fence far, stop far, start web]
      - {node: far, is: offline}
      - {runs: web, on: a}
  - when:
      - comes-up: far
      - cleaned-up: far
    then:
      - in-order: [start far, start web on far]
      - never: [fence far]
