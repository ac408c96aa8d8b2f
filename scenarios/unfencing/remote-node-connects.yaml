# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: remote-node-connects
about: >
  A remote node is unfenced in the transition that starts its connection, before anything is probed or started there. Its
  service therefore starts only once. This also holds for a node that has never reported.
cluster:
  nodes: {a: , b: , far: {kind: remote}}
  resources:
    - {primitive: fabric, agent: "stonith:fence_scsi", options: {provides: unfencing}}
    - {primitive: far, agent: "ocf:pacemaker:remote"}
    - {primitive: web, agent: "ocf:pacemaker:Dummy"}
  constraints:
    - {locate: web, on: far, score: INFINITY}
steps:
  - then:
      - in-order: [unfence far, probe web on far, start web on far]
      - never: stop web
