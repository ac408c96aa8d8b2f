# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: each-member-tries-once
about: >
  A connection that cannot start on one member starts on another, and its node is not fenced. If it starts on none, the
  node is fenced, even though failed starts are not fatal.
cluster:
  options: {startup-fencing: false, start-failure-is-fatal: false}
  nodes: {a: , b: , far: {kind: remote}}
  resources:
    - {primitive: fencer, agent: "stonith:fence_xvm"}
    - primitive: far
      agent: ocf:pacemaker:remote
      options: {allow-migrate: false, migration-threshold: 4}
      operations: {monitor: 20s}
    - {primitive: web, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}}
  constraints:
    - {locate: web, on: far, score: 200}
    - {locate: far, on: a, score: 10}
remote-nodes: connections
always:
  - never-active-twice: web
steps:
  - then:
      - {runs: far, on: a}
      - {runs: web, on: far}
  - when:
      - fails: {resource: far, operation: start, on: b, times: always}
      - add-constraint: {locate: far, on: b, score: 100}
    then:
      - never: fence far
      - never: stop web
      - {runs: far, on: a}
  - when:
      - standby: a
    then:
      - in-order: [fence far, start web on b]
