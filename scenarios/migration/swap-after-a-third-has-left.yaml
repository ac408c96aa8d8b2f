# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: swap-after-a-third-has-left
about: >
  Two virtual machines swap their full nodes, and a third one leaves for an empty node. That makes enough room, so all
  migrate live.
cluster:
  options: {fencing-enabled: false, placement-strategy: utilization}
  nodes:
    a: {utilization: {memory: 4}}
    b: {utilization: {memory: 8}}
    c: {utilization: {memory: 4}}
  resources:
    - {primitive: vm1, agent: "ocf:pacemaker:Dummy", options: {allow-migrate: true}, utilization: {memory: 4}}
    - {primitive: vm2, agent: "ocf:pacemaker:Dummy", options: {allow-migrate: true}, utilization: {memory: 4}}
    - {primitive: vm3, agent: "ocf:pacemaker:Dummy", options: {allow-migrate: true}, utilization: {memory: 4}}
  constraints:
    - {locate: vm1, on: a, score: 10}
    - {locate: vm2, on: b, score: 10}
    - {locate: vm3, on: b, score: 10}
always:
  - {at-most: 1, of: [vm1, vm2], on: a}
  - {at-most: 2, of: [vm1, vm2, vm3], on: b}
steps:
  - then:
      - {runs: vm1, on: a}
      - {runs: vm2, on: b}
      - {runs: vm3, on: b}
  - when:
      - add-constraint: {locate: vm1, on: b, score: 100}
      - add-constraint: {locate: vm2, on: a, score: 100}
      - add-constraint: {locate: vm3, on: c, score: 100}
    then:
      - never: [start vm1, start vm2, start vm3]
      - {runs: vm1, on: b}
      - {runs: vm2, on: a}
      - {runs: vm3, on: c}
