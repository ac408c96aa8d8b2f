# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: demotion-after-a-gap
about: >
  A file system is found stopped under its application, and the disk switches over. The demotion still follows the application's stop.
cluster:
  options: {fencing-enabled: false}
  nodes: [a, b]
  resources:
    - clone: db
      options: {promotable: true}
      of:
        primitive: replica
        agent: ocf:pacemaker:Stateful
    - {primitive: fs, agent: "ocf:pacemaker:Dummy", options: {target-role: Stopped}}
    - {primitive: app, agent: "ocf:pacemaker:Dummy", options: {is-managed: false}}
  constraints:
    - {locate: db, on: a, score: 20, role: Promoted}
    - {order: [promote db, start fs]}
    - {order: [fs, app]}
steps:
  - when:
      - started-manually: {resource: app, on: a}
    then:
      - {runs: db, on: a, role: Promoted}
  - when:
      - add-constraint: {locate: db, on: b, score: 200, role: Promoted}
      - resource-options: {resource: app, values: {is-managed: true}}
    then:
      - in-order: [stop app on a, demote db on a]
