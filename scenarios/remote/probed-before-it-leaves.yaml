# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: probed-before-it-leaves
about: >
  A service is added while the connection to a remote node is disabled. It is probed there before the connection stops, and
  starts only afterwards.
cluster:
  options: {startup-fencing: false}
  nodes: {a: , far: {kind: remote}}
  resources:
    - {primitive: fencer, agent: "stonith:fence_xvm"}
    - {primitive: far, agent: "ocf:pacemaker:remote"}
steps:
  - then:
      - {runs: far, on: a}
  - when:
      - resource-options: {resource: far, values: {target-role: Stopped}}
      - add-resource: {primitive: web, agent: "ocf:pacemaker:Dummy"}
    then:
      - in-order: [probe web on far, stop far on a]
      - in-order: [probe web on far, start web on a]
