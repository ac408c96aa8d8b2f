# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: later-attempt-succeeds
about: A connection stays on a member on which its start has failed once and then succeeded.
cluster:
  options: {startup-fencing: false, start-failure-is-fatal: false}
  nodes: {a: , b: , far: {kind: remote}}
  resources:
    - {primitive: fencer, agent: "stonith:fence_xvm"}
    - {primitive: far, agent: "ocf:pacemaker:remote", options: {target-role: Stopped}, operations: {monitor: 20s}}
  constraints:
    - {locate: far, on: a, score: 10}
remote-nodes: connections
steps:
  - when:
      - standby: b
    then:
      - {node: b, is: standby}
  - when:
      - fails: {resource: far, operation: start, on: a, times: 1}
      - resource-options: {resource: far, values: {target-role: Started}}
    then:
      - {runs: far, on: a}
  - when:
      - unstandby: b
    then:
      - {runs: far, on: a}
