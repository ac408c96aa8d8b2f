# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: competes-with-a-start
about: >
  A start and a live migration must both precede a stop on their node, which has room for only one of them until then.
  The migration gets it, so that its service keeps running and the node is never over its capacity.
cluster:
  options: {fencing-enabled: false, placement-strategy: utilization}
  nodes:
    a: {utilization: {cpu: 2}}
    b: {utilization: {cpu: 1}}
  resources:
    - {primitive: old, agent: "ocf:pacemaker:Dummy", utilization: {cpu: 1}}
    - {primitive: new, agent: "ocf:pacemaker:Dummy", options: {target-role: Stopped, priority: 10}, utilization: {cpu: 1}}
    - {primitive: vm, agent: "ocf:pacemaker:Dummy", options: {allow-migrate: true}, utilization: {cpu: 1}}
  constraints:
    - {locate: old, on: a, score: 100}
    - {locate: new, on: a, score: 100}
    - {locate: vm, on: b, score: 10}
    - {order: [start new, stop old], symmetrical: false}
    - {order: [start vm, stop old], symmetrical: false}
always:
  - {at-most: 2, of: [old, new, vm], on: a}
steps:
  - then:
      - {runs: old, on: a}
      - {runs: vm, on: b}
  - when:
      - resource-options: {resource: old, values: {target-role: Stopped}}
      - resource-options: {resource: new, values: {target-role: Started}}
      - add-constraint: {locate: vm, on: a, score: 1000}
    then:
      - happens: migrate vm on a
      - {runs: vm, on: a}
      - never: [start new, stop old]
