# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: underneath-a-blocked-resource
about: >
  A resource is blocked. What must stop after it neither stops nor moves, and is not started again underneath it.
cluster:
  options: {fencing-enabled: false}
  nodes: [a, b]
  resources:
    - {primitive: disk, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}}
    - {primitive: db, agent: "ocf:pacemaker:Dummy"}
    - {primitive: web, agent: "ocf:pacemaker:Dummy", operations: {monitor: {interval: 10s, on-fail: block}}}
  constraints:
    - {order: [disk, db]}
    - {order: [db, web]}
    - {locate: disk, on: a, score: 50}
    - {locate: db, on: a, score: 50}
    - {locate: web, on: a, score: 50}
steps:
  - then:
      - {runs: [disk, db, web], on: a}
  - when:
      - fails: {resource: web, operation: monitor, on: a}
    then:
      - {resource: web, is: blocked}
  - when:
      - add-constraint: {id: away, locate: db, on: a, score: -INFINITY}
    then:
      - never: [stop db, start db]
  - when:
      - remove-constraint: away
      - dies: disk
      - cleaned-up: disk
    then:
      - never: [start disk, stop db]
