# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: replaced-after-a-lost-remote-node
about: >
  The only instance of a clone requires only quorum, and runs on a remote node. It is left alone while the node is
  connected, and is replaced when the node is lost.
cluster:
  nodes: {a: {}, b: {}, far: {kind: remote}}
  resources:
    - {primitive: far, agent: "ocf:pacemaker:remote"}
    - {clone: caches, options: {clone-max: 1, requires: quorum}, of: {primitive: cache, agent: "ocf:pacemaker:Dummy"}}
    - {primitive: fencer, agent: "stonith:fence_xvm"}
  constraints:
    - {locate: caches, on: far, score: 20}
    - {locate: caches, on: a, score: 10}
steps:
  - then:
      - {runs: cache, on: far}
  - when:
      - time-passes: 1min
    then:
      - happens: nothing
  - when:
      - loses-power: far
    then:
      - {runs: cache, on: a}
