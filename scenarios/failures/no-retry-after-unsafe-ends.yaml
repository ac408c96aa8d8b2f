# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: no-retry-after-unsafe-ends
about: A retry follows neither an operator's stop, nor a stop that has failed, nor the detection of another signer.
cluster:
  options: {fencing-enabled: false}
  defaults: {resource: {migration-threshold: 1, x-drover-retry-after: 20s}}
  nodes: [node1]
  resources:
    - {primitive: web, agent: "systemd:web", operations: {monitor: 10s}}
    - {primitive: mail, agent: "systemd:mail", operations: {monitor: 10s}}
    - {primitive: store, agent: "systemd:store", operations: {monitor: 10s}}
    - {primitive: signer, agent: "systemd:signer", operations: {monitor: 10s}, options: {x-drover-other-signer-exit-codes: 2}}
    - {clone: caches, of: {primitive: cache, agent: "systemd:cache", operations: {monitor: 10s}}}
steps:
  - then: [{runs: web, on: node1}]
  - when:
      - fails: {resource: web, operation: monitor, code: 6}
      - fails: {resource: cache, operation: monitor, code: 7}
      - fails: {resource: mail, operation: monitor, code: 7}
      - fails: {resource: store, operation: stop}
      - fails: {resource: store, operation: monitor, code: 7}
      - fails: {resource: signer, operation: monitor, code: 180}
    then: [{stopped: web}, {stopped: cache}]
  - when: [{resource-options: {resource: mail, values: {target-role: Stopped}}}, {time-passes: 2min}]
    then:
      - {runs: web, on: node1}
      - {runs: cache, on: node1}
      - {failures: mail, on: node1, count: 1}
      - {failures: signer, on: node1, count: 1}
      - never: start store
      - never: start signer
