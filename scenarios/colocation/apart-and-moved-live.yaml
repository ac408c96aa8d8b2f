# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: apart-and-moved-live
about: >
  Three virtual machines that must never share a node exchange their nodes in a cycle. None can move to its new node
  before another one has left it. So one is stopped and started, and the others are migrated live.
cluster:
  options: {fencing-enabled: false}
  nodes: [a, b, c]
  resources:
    - {primitive: vm1, agent: "ocf:pacemaker:Dummy", options: {allow-migrate: true}, operations: {monitor: 10s}}
    - {primitive: vm2, agent: "ocf:pacemaker:Dummy", options: {allow-migrate: true}, operations: {monitor: 10s}}
    - {primitive: vm3, agent: "ocf:pacemaker:Dummy", options: {allow-migrate: true}, operations: {monitor: 10s}}
  constraints:
    - {locate: vm1, on: a, score: 10, id: vm1-home}
    - {locate: vm2, on: b, score: 10, id: vm2-home}
    - {locate: vm3, on: c, score: 10, id: vm3-home}
    - {colocate-sets: [[vm1, vm2, vm3]], score: -INFINITY}
always:
  - never-together: [vm1, vm2]
  - never-together: [vm2, vm3]
  - never-together: [vm1, vm3]
steps:
  - then:
      - {runs: vm1, on: a}
      - {runs: vm2, on: b}
      - {runs: vm3, on: c}
  - step: each must move to another one's node
    when:
      - add-constraint: {locate: vm1, on: b, score: 100}
      - add-constraint: {locate: vm2, on: c, score: 100}
      - add-constraint: {locate: vm3, on: a, score: 100}
    then:
      - {runs: vm1, on: b}
      - {runs: vm2, on: c}
      - {runs: vm3, on: a}
      - happens: [migrate vm1 on b, migrate vm2 on c]
      - in-order: [stop vm3 on c, start vm3 on a]
