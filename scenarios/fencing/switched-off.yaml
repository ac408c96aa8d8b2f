# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: switched-off
about: >
  With fencing-action off, a lost node is turned off and stays off. Its resources start elsewhere.
cluster:
  options: {fencing-action: "off"}
  nodes: [a, b, c]
  resources:
    - {primitive: fencer, agent: "stonith:fence_dummy"}
    - {primitive: web, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}}
  constraints:
    - {locate: web, on: c, score: 50}
    - {locate: fencer, on: a, score: 50}
always:
  - never-active-twice: web
steps:
  - then:
      - {runs: web, on: c}
  - when: [{stops-answering: c}]
    then:
      - in-order: [fence c, start web]
      - {rules-about: c, mention: "off"}
      - {node: c, is: offline}
