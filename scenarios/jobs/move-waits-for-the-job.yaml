# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: move-waits-for-the-job
about: >
  The stop of a timer waits for its job. It interrupts a job that needs too long, and so gets no node fenced.
  A cloned timer starts on every node.
cluster:
  nodes: [a, b, c]
  resources:
    - {primitive: nightly, agent: "systemd:report.timer"}
    - {clone: trims, of: {primitive: trim, agent: "systemd:fstrim.timer"}}
    - {primitive: power, agent: "stonith:fence_dummy", parameters: {pcmk_host_list: "a b c"}}
  constraints:
    - {locate: nightly, on: a, score: 20}
    - {locate: nightly, on: b, score: 10}
steps:
  - then:
      - {runs: nightly, on: a}
      - {runs: trims, on: [a, b, c]}
  - step: the job needs three more minutes
    when:
      - takes: {resource: nightly, operation: stop, time: 3min, on: a}
      - standby: a
    then:
      - {happens: start nightly on b, at-least: 3min}
  - step: the job needs another hour
    when:
      - takes: {resource: nightly, operation: stop, time: 1h, on: b}
      - standby: b
    then:
      - {happens: start nightly on c, at-least: 5min, within: 6min}
      - never: fence b
