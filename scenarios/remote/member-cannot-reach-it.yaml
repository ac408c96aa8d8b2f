# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: member-cannot-reach-it
about: >
  A connection migrates to a member that cannot reach the remote node. It returns and stays, even after the reconnect
  interval. The node is not fenced, and its service keeps running. It is fenced once no member reaches it.
cluster:
  options: {startup-fencing: false}
  nodes: {a: , b: , far: {kind: remote}}
  resources:
    - {primitive: fencer, agent: "stonith:fence_xvm"}
    - primitive: far
      agent: ocf:pacemaker:remote
      parameters: {reconnect_interval: 60s}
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
      - fails: {resource: far, operation: migrate_from, on: b, times: always}
      - fails: {resource: far, operation: start, on: b, times: always}
      - add-constraint: {locate: far, on: b, score: 100}
    then:
      - never: fence far
      - never: stop web
      - never: start far on b
      - {runs: far, on: a}
  - when:
      - time-passes: 5min
    then:
      - never: stop far
      - {runs: far, on: a}
  - when:
      - standby: a
    then:
      - in-order: [fence far, start web on b]
