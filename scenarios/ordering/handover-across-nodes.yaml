# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: handover-across-nodes
about: >
  Two services each stop only after their successors have started on the other node. One node is full and the other is
  not, so the successor on the node with spare capacity starts first, and both orders are kept.
cluster:
  options: {fencing-enabled: false, placement-strategy: utilization}
  nodes: {a: {utilization: {cpu: 2}}, b: {utilization: {cpu: 1}}}
  resources:
    - {primitive: old-web, agent: "ocf:pacemaker:Dummy", utilization: {cpu: 1}}
    - {primitive: old-db, agent: "ocf:pacemaker:Dummy", utilization: {cpu: 1}}
    - {primitive: web, agent: "ocf:pacemaker:Dummy", utilization: {cpu: 1}, options: {target-role: Stopped}}
    - {primitive: db, agent: "ocf:pacemaker:Dummy", utilization: {cpu: 1}, options: {target-role: Stopped}}
  constraints:
    - {locate: old-web, on: b, score: -INFINITY}
    - {locate: old-db, on: a, score: -INFINITY}
    - {locate: web, on: a, score: -INFINITY}
    - {locate: db, on: b, score: -INFINITY}
    - {order: [start web, stop old-web], kind: Optional, symmetrical: false}
    - {order: [start db, stop old-db], kind: Optional, symmetrical: false}
always:
  - {at-most: 1, on: b}
steps:
  - then:
      - happens: [start old-web on a, start old-db on b]
  - when:
      - resource-options: {resource: old-web, values: {target-role: Stopped}}
      - resource-options: {resource: old-db, values: {target-role: Stopped}}
      - resource-options: {resource: web, values: {target-role: Started}}
      - resource-options: {resource: db, values: {target-role: Started}}
    then:
      - in-order: [start db on a, stop old-db on b, start web on b, stop old-web on a]
