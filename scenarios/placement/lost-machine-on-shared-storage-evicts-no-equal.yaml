# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: lost-machine-on-shared-storage-evicts-no-equal
about: >
  Two machines fill a node each, and both need the cluster file system. The one whose preferred node is lost stays down.
cluster:
  options: {placement-strategy: utilization}
  defaults: {resource: {resource-stickiness: 100}}
  nodes: {a: {utilization: {memory: 16}}, b: {utilization: {memory: 16}}}
  resources:
    - {primitive: power, agent: "stonith:fence_dummy"}
    - clone: storage
      options: {interleave: true}
      of: {primitive: volume, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}}
    - {primitive: mail, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}, utilization: {memory: 16}}
    - {primitive: wiki, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}, utilization: {memory: 16}}
  constraints:
    - {colocate: mail, with: storage, score: INFINITY}
    - {colocate: wiki, with: storage, score: INFINITY}
    - {locate: mail, on: a, score: 70}
steps:
  - then:
      - {runs: mail, on: a}
      - {runs: wiki, on: b}
  - when:
      - {loses-power: a}
    then:
      - {never: stop wiki}
      - {stopped: mail}
