# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: recovery-interrupts-the-job
about: A running job delays neither the recovery of a service that its timer follows, nor a stop for lost quorum.
cluster:
  nodes: [a, b, c]
  resources:
    - {primitive: db, agent: "systemd:db"}
    - group: site
      members:
        - {primitive: web, agent: "systemd:web"}
        - {primitive: nightly, agent: "systemd:report.timer"}
    - {primitive: power, agent: "stonith:fence_dummy", parameters: {pcmk_host_list: "a b c"}}
  constraints:
    - {order: [start db, start nightly]}
    - {locate: site, on: a, score: 10}
steps:
  - then:
      - {runs: nightly, on: a}
  - when:
      - takes: {resource: nightly, operation: stop, time: 3min}
      - dies: web
      - time-passes: 15s
    then:
      - {happens: start web, within: 30s}
  - when:
      - dies: db
      - time-passes: 15s
    then:
      - {happens: start db, within: 30s}
  - when:
      - quorum: lost
    then:
      - {happens: stop nightly, within: 30s}
