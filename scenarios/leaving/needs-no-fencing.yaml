# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: needs-no-fencing
about: >
  A resource that requires only quorum may start elsewhere while it is uncertain whether a lost node still runs it. Here
  the node was shut down in maintenance and certainly still runs it, so the node is fenced first.
cluster:
  options: {fencing-enabled: true}
  nodes: [a, b]
  resources:
    - {primitive: till, agent: "ocf:heartbeat:Dummy", options: {requires: quorum}}
    - {primitive: power, agent: "stonith:fence_dummy"}
  constraints:
    - {locate: till, on: a, score: 50}
always:
  - never-active-twice: till
steps:
  - then:
      - {runs: till, on: a}
  - when:
      - enters-maintenance: cluster
      - shuts-down: a
    then:
      - never: start till
  - when:
      - leaves-maintenance: cluster
    then:
      - in-order: [fence a, start till on b]
