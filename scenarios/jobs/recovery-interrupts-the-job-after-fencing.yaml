# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: recovery-interrupts-the-job-after-fencing
about: A job does not delay a failover if the cluster plans again after the fencing, and before the timer's stop has begun.
cluster:
  nodes: [a, b, c]
  resources:
    - {primitive: db, agent: "systemd:db"}
    - {primitive: nightly, agent: "systemd:report.timer"}
    - {primitive: mail, agent: "systemd:mail"}
    - {primitive: cache, agent: "systemd:cache"}
    - {primitive: power, agent: "stonith:fence_dummy", parameters: {pcmk_host_list: "a b c"}}
  constraints:
    - {order: [start db, start nightly]}
    - {order: [start nightly, start mail]}
    - {locate: nightly, on: a, score: 100}
    - {locate: mail, on: a, score: 100}
    - {locate: cache, on: b, score: 100}
    - {locate: db, on: c, score: 100}
steps:
  - then:
      - {runs: nightly, on: a}
      - {runs: db, on: c}
  - step: the database's node is lost, and another node is put into standby during the failover
    when:
      - takes: {resource: nightly, operation: stop, time: 3min}
      - takes: {resource: mail, operation: stop, time: 20s}
      - during: {action: stop mail, event: {standby: b}}
      - loses-power: c
    then:
      - {happens: start db, within: 1min}
