# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: fence-the-promoted
about: >
  With loss-policy fence for the promoted role, only the node of the promoted instance is fenced.
cluster:
  nodes: [a, b, c]
  resources:
    - {primitive: device, agent: "stonith:fence_dummy"}
    - clone: db
      options: {promotable: true, clone-max: 2}
      of: {primitive: db-one, agent: "ocf:pacemaker:Stateful", operations: {monitor: 10s}}
  constraints:
    - {ticket: site-1, resource: db, role: Promoted, loss-policy: fence}
    - {locate: device, on: a, score: 10}
    - {locate: db, on: a, score: -INFINITY}
    - {locate: db, on: b, score: 20, role: Promoted}
    - {locate: db, on: c, score: 10, role: Promoted}
  tickets: {site-1: granted}
steps:
  - then:
      - {runs: db, on: b, role: Promoted}
      - {runs: db, on: c, role: Unpromoted}
  - when:
      - ticket: {name: site-1, is: revoked}
    then:
      - happens: fence b
      - never: [fence c, promote db]
