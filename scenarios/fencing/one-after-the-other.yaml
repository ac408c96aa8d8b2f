# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: one-after-the-other
about: >
  With concurrent-fencing off, two lost nodes are fenced one after the other.
cluster:
  options: {concurrent-fencing: false}
  nodes: [a, b, c, d, e]
  resources:
    - {primitive: device, agent: "stonith:fence_dummy"}
  constraints:
    - {locate: device, on: a, score: 10}
steps:
  - then:
      - {runs: device, on: a}
  - when:
      - loses-power: [d, e]
    then:
      - in-order: [fence d, fence e]
