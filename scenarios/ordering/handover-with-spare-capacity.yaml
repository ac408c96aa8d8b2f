# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: handover-with-spare-capacity
about: >
  A replica may stop only after its server has started beside it and taken over its data. The node has capacity for
  both, so this optional order is kept, although stops usually free capacity before starts use it.
cluster:
  options: {fencing-enabled: false, placement-strategy: utilization}
  nodes: {a: {utilization: {cpu: 4}}, b: {utilization: {cpu: 4}}, c: {utilization: {cpu: 4}}}
  resources:
    - {primitive: locks, agent: "ocf:pacemaker:Dummy", utilization: {cpu: 2}, options: {priority: 5}}
    - {primitive: replica, agent: "ocf:pacemaker:Dummy", utilization: {cpu: 2}}
  constraints:
    - {locate: locks, on: a, score: 100}
    - {locate: locks, on: b, score: 50}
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
      - in-order: [start locks on b, stop replica on b, start replica on c]
