# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: lost-machine-evicts-no-equal
about: >
  Each machine fills a node. The one whose node is lost stays down, however much it preferred that node.
cluster:
  options: {placement-strategy: utilization}
  defaults: {resource: {resource-stickiness: 100}}
  nodes: {a: {utilization: {cpu: 8}}, b: {utilization: {cpu: 8}}}
  resources:
    - {primitive: power, agent: "stonith:fence_dummy"}
    - {primitive: mail, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}, utilization: {cpu: 8}}
    - {primitive: wiki, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}, utilization: {cpu: 8}}
  constraints:
    - {locate: mail, on: a, score: 500}
steps:
  - then:
      - {runs: mail, on: a}
      - {runs: wiki, on: b}
  - when:
      - {loses-power: a}
    then:
      - {never: stop wiki}
      - {stopped: mail}
