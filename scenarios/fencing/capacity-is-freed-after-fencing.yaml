# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: capacity-is-freed-after-fencing
about: A batch job has to give its capacity to the database of a lost node. It does so only when that node has been fenced.
cluster:
  options: {placement-strategy: utilization}
  nodes:
    a: {utilization: {cpu: 2}}
    b: {utilization: {cpu: 2}}
  resources:
    - {primitive: db, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}, options: {priority: 10}, utilization: {cpu: 2}}
    - {primitive: batch, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}, utilization: {cpu: 2}}
    - {primitive: fencer, agent: "stonith:fence_xvm"}
  constraints:
    - {locate: db, on: a, score: 10}
steps:
  - then:
      - {runs: batch, on: b}
  - when:
      - fence-device-fails: fencer
      - loses-power: a
    then:
      - {runs: batch, on: b}
  - when:
      - fence-device-repaired: fencer
    then:
      - in-order: [fence a, stop batch on b, start db on b]
