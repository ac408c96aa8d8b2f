# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: given-up
about: >
  With a fencing-max-attempts of two, the cluster gives up fencing a node after two failed attempts. The resources of
  that node start elsewhere only after the fencing device works again and has fenced the node.
cluster:
  options: {fencing-max-attempts: 2}
  nodes: [a, b, c]
  resources:
    - {primitive: web, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}}
    - {primitive: fencer, agent: "stonith:fence_xvm"}
  constraints:
    - {locate: web, on: a, score: 10}
always:
  - never-active-twice: web
steps:
  - then:
      - {runs: web, on: a}
  - when:
      - fence-device-fails: fencer
      - loses-power: a
    then:
      - {because: fence a, says: gave up fencing a after 2 attempts}
      - {node: a, is: unclean}
      - stopped: web
  - when:
      - cluster-options: {cluster-recheck-interval: 5min}
    then:
      - stopped: web
  - when:
      - fence-device-repaired: fencer
    then:
      - in-order: [fence a, start web on b]
