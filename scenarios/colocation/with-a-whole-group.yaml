# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: with-a-whole-group
about: A resource that must run with a group stops when the last member of the group stops.
cluster:
  options: {fencing-enabled: false}
  nodes: [a, b]
  resources:
    - group: store
      members:
        - {primitive: disk, agent: "ocf:pacemaker:Dummy"}
        - {primitive: db, agent: "ocf:pacemaker:Dummy"}
    - {primitive: web, agent: "ocf:pacemaker:Dummy"}
  constraints:
    - {colocate: web, with: store, score: INFINITY}
steps:
  - then:
      - {runs: [store, web], on: a}
  - when:
      - resource-options: {resource: db, values: {target-role: Stopped}}
    then:
      - {runs: disk, on: a}
      - stopped: [db, web]
