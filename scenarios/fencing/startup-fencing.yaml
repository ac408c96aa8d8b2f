# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: startup-fencing
about: >
  A node that the cluster has never seen may run any resource. So it is fenced before these resources start elsewhere.
cluster:
  nodes: {a: , b: , c: {state: unseen}}
  resources:
    - {primitive: web, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}}
    - {primitive: fencer, agent: "stonith:fence_xvm"}
always:
  - never-active-twice: web
steps:
  - then:
      - in-order: [fence c, start web on a]
      - {runs: web, on: a}
      - {rules-about: c, mention: never been seen}
