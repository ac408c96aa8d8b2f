# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: node-in-maintenance
about: >
  A node in maintenance is shut down. Its resources are not stopped, so they count as active there. When maintenance
  ends, the node is fenced if it does not join again within some time.
cluster:
  options: {fencing-enabled: true}
  nodes: [a, b]
  resources:
    - {primitive: till, agent: "ocf:heartbeat:Dummy", operations: {monitor: 10s}}
    - {primitive: power, agent: "stonith:fence_dummy"}
  constraints:
    - {locate: till, on: a, score: 50}
always:
  - never-active-twice: till
steps:
  - then:
      - {runs: till, on: a}
  - when:
      - enters-maintenance: a
      - shuts-down: a
    then:
      - never: start till
      - never: fence a
  - when:
      - leaves-maintenance: a
    then:
      - in-order: [fence a, start till on b]
