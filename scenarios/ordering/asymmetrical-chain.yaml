# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: asymmetrical-chain
about: >
  After an asymmetrical order, a resource needs the first one to start or to migrate, but not to keep running.
cluster:
  options: {fencing-enabled: false}
  nodes: [a, b]
  resources:
    - {primitive: disk, agent: "ocf:pacemaker:Dummy"}
    - {primitive: db, agent: "ocf:pacemaker:Dummy", options: {allow-migrate: true}}
    - {primitive: web, agent: "ocf:pacemaker:Dummy"}
  constraints:
    - {order: [disk, db], symmetrical: false}
    - {order: [db, web]}
    - {locate: db, on: a, score: 50}
steps:
  - then:
      - {runs: db, on: a}
  - when:
      - resource-options: {resource: disk, values: {target-role: Stopped}}
    then:
      - never: [stop db, stop web]
  - when:
      - standby: a
    then:
      - stopped: db
      - stopped: web
      - never: migrate db
  - when:
      - time-passes: 1min
      - leader: rechecks
    then:
      - never: [start db, start web]
  - when:
      - resource-options: {resource: disk, values: {target-role: Started}}
    then:
      - in-order: [start disk, start db, start web]
