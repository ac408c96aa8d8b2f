# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: group-with-fewer-than-clone-min
about: >
  A resource that is ordered after a cloned group stops when fewer instances than clone-min are left, and does not start.
cluster:
  options: {fencing-enabled: false}
  defaults: {resource: {resource-stickiness: 100}}
  nodes: [a, b, c]
  resources:
    - clone: stores
      options: {clone-min: 3}
      of: {group: store, members: [{primitive: fs, agent: "systemd:fs"}, {primitive: db, agent: "systemd:db"}]}
    - {primitive: web, agent: "systemd:web"}
  constraints:
    - {order: [stores, web]}
steps:
  - then:
      - {runs: web, on: a}
  - when:
      - standby: c
    then:
      - stopped: web
  - when:
      - resource-options: {resource: web, values: {target-role: Stopped}}
    then:
      - stopped: web
  - when:
      - resource-options: {resource: web, values: {target-role: Started}}
    then:
      - stopped: web
