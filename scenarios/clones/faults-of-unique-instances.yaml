# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: faults-of-unique-instances
about: >
  An event that names a globally unique clone or its primitive affects all instances, even those that start later. An event that
  names an instance affects only that one.
cluster:
  options: {fencing-enabled: false}
  nodes: [a]
  resources:
    - clone: shard
      options: {clone-max: 2, clone-node-max: 3}
      of: {primitive: part, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}}
    - {primitive: web, agent: "ocf:pacemaker:Dummy"}
  constraints:
    - {locate: web, score: -INFINITY, where: {attribute: busy, defined: true}}
steps:
  - then:
      - {runs: web, on: a}
  - when:
      - dies: shard
      - time-passes: 10s
    then:
      - happens: [start part:0 on a, start part:1 on a]
  - when:
      - hangs: {resource: part, operation: monitor, times: 2}
    then:
      - happens: [start part:0 on a, start part:1 on a]
  - when:
      - fails: {resource: "part:0", operation: start}
      - repaired: shard
      - fails: {resource: "part:2", operation: stop}
      - dies: "part:0"
      - time-passes: 10s
    then:
      - happens: start part:0 on a
      - never: stop part:1
      - unnoticed: ["part:0", "part:2"]
  - when:
      - repaired: part
      - fails: {resource: shard, operation: start}
      - resource-options: {resource: shard, values: {clone-max: 3}}
    then:
      - stopped: "part:2"
  - when:
      - agent-sets: {resource: shard, operation: monitor, name: busy, value: "1"}
      - time-passes: 10s
    then:
      - stopped: web
