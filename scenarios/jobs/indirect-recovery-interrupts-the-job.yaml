# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: indirect-recovery-interrupts-the-job
about: A running job does not delay the recovery of a service that its timer follows through other resources.
cluster:
  nodes: [a, b, c]
  resources:
    - {primitive: db, agent: "systemd:db"}
    - {primitive: app, agent: "systemd:app"}
    - group: site
      members:
        - {primitive: web, agent: "systemd:web"}
        - {primitive: nightly, agent: "systemd:report.timer"}
    - {primitive: power, agent: "stonith:fence_dummy", parameters: {pcmk_host_list: "a b c"}}
  constraints:
    - {order: [start db, start app]}
    - {order: [start app, start web]}
    - {locate: site, on: a, score: 100}
    - {locate: app, on: a, score: 100}
    - {locate: db, on: c, score: 100}
steps:
  - then:
      - {runs: nightly, on: a}
      - {runs: db, on: c}
  - step: the database fails
    when:
      - takes: {resource: nightly, operation: stop, time: 3min}
      - dies: db
      - time-passes: 15s
    then:
      - {happens: start db, within: 30s}
  - step: its node is lost
    when:
      - loses-power: c
    then:
      - {happens: start db, within: 1min}
