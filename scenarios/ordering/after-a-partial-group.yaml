# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: after-a-partial-group
about: >
  A group is not available while one of its members is stopped, so what is ordered after it stops.
cluster:
  options: {fencing-enabled: false}
  nodes: [a, b]
  resources:
    - group: storage
      members:
        - {primitive: disk, agent: "ocf:pacemaker:Dummy"}
        - {primitive: share, agent: "ocf:pacemaker:Dummy"}
    - {primitive: web, agent: "ocf:pacemaker:Dummy"}
  constraints:
    - {order: [storage, web]}
steps:
  - then:
      - in-order: [start share, start web]
  - when:
      - resource-options: {resource: share, values: {target-role: Stopped}}
    then:
      - in-order: [stop web, stop share]
      - stopped: web
      - never: stop disk
