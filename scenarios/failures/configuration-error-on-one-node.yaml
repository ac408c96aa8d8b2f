# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: configuration-error-on-one-node
about: An agent rejects parameters that have just worked on another node. Only the node with the error is banned.
cluster:
  options: {fencing-enabled: false, start-failure-is-fatal: false}
  defaults: {resource: {resource-stickiness: 100}}
  nodes: [a, b]
  resources:
    - {primitive: address, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}}
    - {primitive: web, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}}
    - {clone: caches, of: {primitive: cache, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}}}
  constraints:
    - {locate: address, on: a, score: 10}
    - {locate: web, on: a, score: 10}
steps:
  - then: [{runs: address, on: a}, {runs: web, on: a}]
  - when: [{fails: {resource: address, operation: start, on: b, code: 6}}, {standby: a}]
    then: [{stopped: address}, {runs: web, on: b}]
  - when: [{unstandby: a}]
    then: [{runs: address, on: a}, {runs: web, on: b}]
  - when:
      - fails: {resource: web, operation: monitor, on: b, code: 6}
      - fails: {resource: cache, operation: monitor, on: b, code: 6}
    then: [{runs: web, on: a}, {runs: cache, on: a}, {never: stop cache on a}]
