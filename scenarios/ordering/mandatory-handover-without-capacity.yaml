# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: mandatory-handover-without-capacity
about: >
  A replica must stop only after its server has started, but the server needs the capacity of the replica. The cluster
  neither breaks the order nor overloads the node: the server waits until it has another node.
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
    - {order: [start locks, stop replica], kind: Mandatory, symmetrical: false}
steps:
  - then:
      - {runs: locks, on: a}
      - {runs: replica, on: b}
  - when:
      - standby: a
    then:
      - never: [stop replica, start locks]
      - {because: locks, says: replica}
  - when:
      - unstandby: a
    then:
      - {runs: locks, on: a}
      - {runs: replica, on: b}
