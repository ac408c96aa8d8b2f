# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: looks-before-it-leaves
about: >
  A node joins again and requests its shutdown at once. A probe finds the service that an operator has started there in
  the meantime. The cluster stops it before the node leaves.
cluster:
  options: {fencing-enabled: false}
  nodes: [a, b]
  resources:
    - {primitive: till, agent: "ocf:heartbeat:Dummy", operations: {monitor: 10s}}
  constraints:
    - {locate: till, on: a, score: 50}
steps:
  - then:
      - {runs: till, on: a}
  - when:
      - shuts-down: a
    then:
      - {runs: till, on: b}
  - when:
      - started-manually: {resource: till, on: a}
      - answers-again: a
      - shuts-down: a
    then:
      - happens: stop till on a
      - {runs: till, on: b}
