# yaml-language-server: $schema=../schema/scenario.schema.json
scenario: free-memory
about: Services start where most memory is free, and stay there when that changes.
cluster:
  options: {fencing-enabled: false}
  defaults: {resource: {resource-stickiness: 100}}
  nodes:
    node1: {attributes: {free-memory: 2000}}
    node2: {attributes: {free-memory: 8000}}
    node3: {attributes: {free-memory: 4000}}
  resources:
    - {primitive: web, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}}
    - {primitive: db, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}}
  constraints:
    - {locate: db, on: node2, score: -INFINITY}
steps:
  - step: each starts on the best node that it may use
    then:
      - {runs: web, on: node2}
      - {runs: db, on: node3}
  - step: the node with the most memory is put in standby
    when: [{standby: node2}]
    then: [{runs: web, on: node3}]
  - step: its return, and more free memory elsewhere, move nothing
    when: [{unstandby: node2}, {reports: {node: node1, name: free-memory, value: 9000}}]
    then: [{happens: nothing}]
