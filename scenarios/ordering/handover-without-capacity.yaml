# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: handover-without-capacity
about: >
  A replica should stop only after its server has started beside it, but the node has no capacity for both. The order is
  optional, so the replica stops first.
cluster:
  options: {fencing-enabled: false, placement-strategy: utilization}
  nodes: {a: {utilization: {cpu: 4}}, b: {utilization: {cpu: 3}}, c: {utilization: {cpu: 4}}}
  resources:
    - {primitive: locks, agent: "ocf:pacemaker:Dummy", utilization: {cpu: 2}, options: {priority: 5}}
    - {primitive: replica, agent: "ocf:pacemaker:Dummy", utilization: {cpu: 2}}
  constraints:
    - {locate: locks, on: a, score: 1000}
    - {locate: locks, on: b, score: 500}
    - {locate: replica, on: b, score: 100}
    - {colocate: replica, with: locks, score: -1000}
    - {order: [start locks, stop replica], kind: Optional, symmetrical: false}
steps:
  - then:
      - {runs: locks, on: a}
      - {runs: replica, on: b}
  - when:
      - standby: a
    then:
      - in-order: [stop replica on b, start locks on b]
      - {at-most: 1, of: [locks, replica], on: b}
