# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: optional-before-mandatory
about: >
  If two order constraints apply to the same actions, the one that is configured first counts, as in Pacemaker. So a
  mandatory order after an optional one has no effect. Without the optional one, the second resource stops with the
  first.
cluster:
  options: {fencing-enabled: false}
  nodes: [a, b]
  resources:
    - {primitive: db, agent: "ocf:pacemaker:Dummy"}
    - {primitive: web, agent: "ocf:pacemaker:Dummy"}
  constraints:
    - {id: weak, order: [db, web], kind: Optional}
    - {id: strong, order: [db, web], kind: Mandatory}
steps:
  - then:
      - in-order: [start db, start web]
  - when:
      - resource-options: {resource: db, values: {target-role: Stopped}}
    then:
      - stopped: db
      - never: [stop web, start web]
      - {runs: web, on: b}
  - when:
      - remove-constraint: weak
    then:
      - stopped: web
      - {rules-about: web, mention: "id=strong"}
