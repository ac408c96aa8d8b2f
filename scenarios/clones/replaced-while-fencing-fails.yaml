# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: replaced-while-fencing-fails
about: >
  A node with an instance that requires only quorum is lost, and cannot be fenced. A new instance starts on another node
  all the same.
cluster:
  nodes: [a, b, c]
  resources:
    - {clone: caches, options: {clone-max: 2, requires: quorum}, of: {primitive: cache, agent: "ocf:pacemaker:Dummy"}}
    - {primitive: fencer, agent: "stonith:fence_xvm"}
  constraints:
    - {locate: caches, on: a, score: 20}
    - {locate: caches, on: b, score: 10}
    - {locate: fencer, on: b, score: 10}
steps:
  - then:
      - {runs: cache, on: [a, b]}
  - when:
      - fence-device-fails: fencer
      - loses-power: a
    then:
      - {node: a, is: unclean}
      - {runs: cache, on: [b, c]}
