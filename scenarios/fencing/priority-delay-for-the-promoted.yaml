# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: priority-delay-for-the-promoted
about: >
  Two nodes with instances of the same clone lose contact with each other. With priority-fencing-delay, the node with
  the promoted instance fences the other one first.
cluster:
  options: {priority-fencing-delay: 15s}
  nodes: [a, b]
  resources:
    - {primitive: fence-a, agent: "stonith:fence_dummy", parameters: {pcmk_host_list: a}}
    - {primitive: fence-b, agent: "stonith:fence_dummy", parameters: {pcmk_host_list: b}}
    - clone: db
      options: {promotable: true, priority: 5}
      of: {primitive: db-one, agent: "ocf:pacemaker:Stateful", operations: {monitor: 10s}}
  constraints:
    - {locate: fence-a, on: a, score: -INFINITY}
    - {locate: fence-b, on: b, score: -INFINITY}
    - {locate: db, on: a, score: 10, role: Promoted}
    - {locate: db, on: b, score: 20, role: Promoted}
steps:
  - then:
      - {runs: db, on: b, role: Promoted}
  - when:
      - network: {splits: [[a], [b]]}
    then:
      - happens: fence a
      - never: fence b
      - {runs: db, on: b, role: Promoted}
