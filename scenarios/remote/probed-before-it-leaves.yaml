# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: probed-before-it-leaves
about: >
  A service was never probed on a remote node. It is enabled just as the node's connection is disabled. The probe precedes
  both the stop of the connection and the start of the service.
cluster:
  options: {startup-fencing: false}
  nodes: {a: , far: {kind: remote}}
  resources:
    - {primitive: fencer, agent: "stonith:fence_xvm"}
    - {primitive: far, agent: "ocf:pacemaker:remote"}
    - {primitive: web, agent: "ocf:pacemaker:Dummy", options: {target-role: Stopped}}
  constraints:
    - {id: unprobed, locate: web, on: far, score: -INFINITY, discovery: never}
remote-nodes: connections
steps:
  - then:
      - {runs: far, on: a}
  - when:
      - resource-options: {resource: far, values: {target-role: Stopped}}
      - remove-constraint: unprobed
      - resource-options: {resource: web, values: {target-role: Started}}
    then:
      - in-order: [probe web on far, stop far on a]
      - in-order: [probe web on far, start web on a]
