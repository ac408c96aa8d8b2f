# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: promoted
about: >
  The promoted instance of a clone is left running on a node that is shut down in maintenance. No other instance is
  promoted before the node has been fenced.
cluster:
  options: {fencing-enabled: true}
  nodes: [a, b]
  resources:
    - clone: ledger
      options: {promotable: true}
      of: {primitive: book, agent: "ocf:pacemaker:Stateful"}
    - {primitive: power, agent: "stonith:fence_dummy"}
  constraints:
    - {locate: ledger, on: a, score: 50, role: Promoted}
    - {locate: ledger, on: b, score: 10, role: Promoted}
    - {locate: power, on: b, score: 50}
steps:
  - then:
      - {runs: ledger, on: a, role: Promoted}
  - when:
      - enters-maintenance: a
      - shuts-down: a
    then:
      - never: promote ledger
  - when:
      - leaves-maintenance: a
    then:
      - in-order: [fence a, promote ledger on b]
