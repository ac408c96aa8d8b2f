# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: full-nodes-rotate
about: >
  Three virtual machines that each fill a node move on by one node. The least important one is stopped and
  started, so that no node holds two.
cluster:
  options: {fencing-enabled: false, placement-strategy: utilization}
  nodes:
    a: {utilization: {memory: 8}}
    b: {utilization: {memory: 8}}
    c: {utilization: {memory: 8}}
  resources:
    - {primitive: vm1, agent: "ocf:pacemaker:Dummy", options: {allow-migrate: true}, utilization: {memory: 6}}
    - {primitive: vm2, agent: "ocf:pacemaker:Dummy", options: {allow-migrate: true}, utilization: {memory: 6}}
    - {primitive: vm3, agent: "ocf:pacemaker:Dummy", options: {allow-migrate: true, priority: -1}, utilization: {memory: 6}}
  constraints:
    - {locate: vm1, on: a, score: 10}
    - {locate: vm2, on: b, score: 10}
    - {locate: vm3, on: c, score: 10}
always:
  - {at-most: 1, of: [vm1, vm2, vm3]}
steps:
  - then:
      - {runs: vm1, on: a}
      - {runs: vm2, on: b}
      - {runs: vm3, on: c}
  - when:
      - add-constraint: {locate: vm1, on: b, score: 100}
      - add-constraint: {locate: vm2, on: c, score: 100}
      - add-constraint: {locate: vm3, on: a, score: 100}
    then:
      - in-order: [stop vm3 on c, migrate vm2 on c, migrate vm1 on b, start vm3 on a]
      - {runs: vm1, on: b}
      - {runs: vm2, on: c}
      - {runs: vm3, on: a}
