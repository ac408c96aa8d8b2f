# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: uncritical-member-moves-nothing
about: >
  A member that is not critical does not move its group, even while the member before it is stopped.
cluster:
  options: {fencing-enabled: false}
  defaults: {resource: {resource-stickiness: 100}}
  nodes: [a, b]
  resources:
    - group: stack
      members:
        - {primitive: fs, agent: "systemd:fs"}
        - {primitive: db, agent: "systemd:db"}
        - {primitive: exporter, agent: "systemd:exporter", options: {critical: false}}
steps:
  - then:
      - {runs: stack, on: a}
  - when:
      - add-constraint: {locate: exporter, on: a, score: -INFINITY}
      - resource-options: {resource: db, values: {target-role: Stopped}}
    then:
      - {runs: fs, on: a}
      - never: stop fs
