# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: full-nodes-swap
about: >
  Two full nodes exchange their four virtual machines. The stop of one machine makes room for the live migrations of the
  others.
cluster:
  options: {fencing-enabled: false, placement-strategy: utilization}
  nodes:
    a: {utilization: {memory: 8}}
    b: {utilization: {memory: 8}}
  resources:
    - {primitive: vm1, agent: "ocf:pacemaker:Dummy", options: {allow-migrate: true}, utilization: {memory: 4}}
    - {primitive: vm2, agent: "ocf:pacemaker:Dummy", options: {allow-migrate: true}, utilization: {memory: 4}}
    - {primitive: vm3, agent: "ocf:pacemaker:Dummy", options: {allow-migrate: true}, utilization: {memory: 4}}
    - {primitive: vm4, agent: "ocf:pacemaker:Dummy", options: {allow-migrate: true, priority: -1}, utilization: {memory: 4}}
  constraints:
    - {locate: vm1, on: a, score: 10}
    - {locate: vm2, on: a, score: 10}
    - {locate: vm3, on: b, score: 10}
    - {locate: vm4, on: b, score: 10}
always:
  - {at-most: 2, of: [vm1, vm2, vm3, vm4]}
steps:
  - then:
      - {runs: vm1, on: a}
      - {runs: vm2, on: a}
      - {runs: vm3, on: b}
      - {runs: vm4, on: b}
  - when:
      - add-constraint: {locate: vm1, on: b, score: 100}
      - add-constraint: {locate: vm2, on: b, score: 100}
      - add-constraint: {locate: vm3, on: a, score: 100}
      - add-constraint: {locate: vm4, on: a, score: 100}
    then:
      - happens: start vm4 on a
      - never: [start vm1, start vm2, start vm3]
      - {runs: vm1, on: b}
      - {runs: vm2, on: b}
      - {runs: vm3, on: a}
      - {runs: vm4, on: a}
