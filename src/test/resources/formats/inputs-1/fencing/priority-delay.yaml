scenario: priority-delay
about: >
  Two nodes lose contact with each other. With priority-fencing-delay, the node whose resources have the lower total
  priority waits before it fences. So the other node fences it first.
cluster:
  options: {priority-fencing-delay: 15s}
  nodes: [a, b]
  resources:
    - {primitive: fence-a, agent: "stonith:fence_ipmilan", parameters: {pcmk_host_list: a}}
    - {primitive: fence-b, agent: "stonith:fence_ipmilan", parameters: {pcmk_host_list: b}}
    - {primitive: web, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}, options: {priority: 10}}
    - clone: db
      options: {promotable: true, priority: 5}
      of: {primitive: db-one, agent: "ocf:pacemaker:Stateful", operations: {monitor: 10s}}
  constraints:
    - {locate: fence-a, on: a, score: -INFINITY}
    - {locate: fence-b, on: b, score: -INFINITY}
    - {id: web-home, locate: web, on: b, score: 10}
    - {locate: db, on: a, score: 20, role: Promoted}
    - {locate: db, on: b, score: 10, role: Promoted}
always:
  - never-active-twice: web
steps:
  - then:
      - {runs: web, on: b}
      - {runs: db, on: a, role: Promoted}
  - when:
      - network: {splits: [[a], [b]]}
    then:
      - happens: fence a
      - never: fence b
      - {runs: web, on: b}
      - {runs: db, on: b, role: Promoted}
