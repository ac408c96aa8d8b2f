# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: any-member-of-a-set
about: >
  A resource is ordered after a set without require-all. It runs as long as any member of the set does.
cluster:
  options: {fencing-enabled: false}
  nodes: [a, b]
  resources:
    - {primitive: web, agent: "ocf:pacemaker:Dummy"}
    - {primitive: one, agent: "ocf:pacemaker:Dummy"}
    - {primitive: two, agent: "ocf:pacemaker:Dummy"}
  constraints:
    - order-sets: [{resources: [one, two], sequential: false, require-all: false}, [web]]
steps:
  - then:
      - in-order: [start one, start web]
      - in-order: [start two, start web]
  - when:
      - resource-options: {resource: one, values: {target-role: Stopped}}
    then:
      - never: stop web
  - when:
      - resource-options: {resource: two, values: {target-role: Stopped}}
    then:
      - stopped: web
