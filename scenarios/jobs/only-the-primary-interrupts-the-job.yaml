# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: only-the-primary-interrupts-the-job
about: >
  A timer follows the promotion of a database. Its job does not delay the recovery of the primary, even if that is only
  demoted. The loss of a standby is no reason to interrupt it.
cluster:
  nodes: [a, b, c]
  resources:
    - clone: db-clone
      options: {promotable: true}
      of:
        primitive: db
        agent: ocf:pacemaker:Stateful
        operations:
          - {operation: monitor, interval: 3s, role: Promoted, on-fail: demote}
          - {operation: monitor, interval: 4s, role: Unpromoted}
    - {primitive: nightly, agent: "systemd:report.timer"}
    - {primitive: power, agent: "stonith:fence_dummy", parameters: {pcmk_host_list: "a b c"}}
  constraints:
    - {order: [promote db-clone, start nightly]}
    - {locate: db-clone, role: Promoted, on: a, score: 1000}
    - {locate: nightly, on: b, score: 100}
steps:
  - then:
      - {runs: db-clone, on: a, role: Promoted}
      - {runs: nightly, on: b}
  - step: the primary crashes
    when:
      - takes: {resource: nightly, operation: stop, time: 3min}
      - fails: {resource: db, operation: monitor, on: a, code: 9}
      - time-passes: 15s
    then:
      - {happens: promote db, within: 30s}
      - {runs: nightly, on: b}
  - step: the timer is moved while a standby is lost
    when:
      - during: {action: fence c, event: {standby: b}}
      - loses-power: c
    then:
      - {happens: start nightly on a, at-least: 3min}
