# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: cycles
about: >
  Mandatory colocations hold even if they form a cycle. Two resources that need each other stop together. Of three
  resources that each avoid the next, only two run on two nodes.
cluster:
  options: {fencing-enabled: false}
  nodes: [a, b]
  resources:
    - {primitive: db, agent: "ocf:pacemaker:Dummy"}
    - {primitive: web, agent: "ocf:pacemaker:Dummy"}
    - {primitive: x, agent: "ocf:pacemaker:Dummy"}
    - {primitive: y, agent: "ocf:pacemaker:Dummy"}
    - {primitive: z, agent: "ocf:pacemaker:Dummy"}
  constraints:
    - {colocate: web, with: db, score: INFINITY}
    - {colocate: db, with: web, score: INFINITY}
    - {colocate: x, with: y, score: -INFINITY}
    - {colocate: y, with: z, score: -INFINITY}
    - {colocate: z, with: x, score: -INFINITY}
always:
  - never-together: [x, y]
  - never-together: [y, z]
  - never-together: [x, z]
steps:
  - then:
      - {runs: [db, web], on: a}
      - happens: start x
      - happens: start z
      - stopped: y
  - when:
      - resource-options: {resource: db, values: {target-role: Stopped}}
    then:
      - stopped: [db, web]
