# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: no-longer-asked-for
about: >
  A monitor that is disabled while it runs is cancelled, so the death of the service is not detected.
cluster:
  options: {fencing-enabled: false}
  nodes: [a, b]
  resources:
    - primitive: web
      agent: ocf:pacemaker:Dummy
      operations:
        monitor:
          interval: 10s
          options: [{when: {date: {after: "2026-01-01T00:01:00Z"}}, values: {enabled: false}}]
steps:
  - then:
      - happens: monitor web on a
  - when:
      - time-passes: 2min
      - dies: web
      - time-passes: 2min
    then:
      - never: start web
      - stopped: web
      - unnoticed: web
