# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: swap-with-room-on-one-node
about: >
  Two virtual machines swap their nodes, of which one has room for both. Both migrate live, and that node receives its
  machine first.
cluster:
  options: {fencing-enabled: false, placement-strategy: utilization}
  nodes:
    a: {utilization: {memory: 6}}
    b: {utilization: {memory: 12}}
  resources:
    - {primitive: vm1, agent: "ocf:pacemaker:Dummy", options: {allow-migrate: true}, utilization: {memory: 6}}
    - {primitive: vm2, agent: "ocf:pacemaker:Dummy", options: {allow-migrate: true}, utilization: {memory: 6}}
  constraints:
    - {locate: vm1, on: a, score: 10}
    - {locate: vm2, on: b, score: 10}
always:
  - {at-most: 1, of: [vm1, vm2], on: a}
steps:
  - then:
      - {runs: vm1, on: a}
      - {runs: vm2, on: b}
  - when:
      - add-constraint: {locate: vm1, on: b, score: 100}
      - add-constraint: {locate: vm2, on: a, score: 100}
    then:
      - in-order: [migrate vm1 on b, stop vm1 on a, migrate vm2 on a]
      - never: [start vm1, start vm2]
      - {runs: vm1, on: b}
      - {runs: vm2, on: a}
