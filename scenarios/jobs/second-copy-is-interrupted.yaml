# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: second-copy-is-interrupted
about: If a timer without a guard runs on two nodes, the stop does not wait for the job.
cluster:
  nodes: [a, b, c]
  defaults: {resource: {x-drover-refuse-foreign-starts: false}}
  resources:
    - {primitive: nightly, agent: "systemd:report.timer"}
    - {primitive: weekly, agent: "systemd:backup.timer", options: {multiple-active: stop_start}}
    - {primitive: power, agent: "stonith:fence_dummy", parameters: {pcmk_host_list: "a b c"}}
  constraints:
    - {locate: nightly, on: a, score: 10}
    - {locate: weekly, on: a, score: 10}
steps:
  - then:
      - {runs: nightly, on: a}
      - {runs: weekly, on: a}
  - when:
      - takes: {resource: nightly, operation: stop, time: 3min}
      - started-manually: {resource: nightly, on: b}
      - time-passes: 10s
    then:
      - {happens: stop nightly on b, within: 10s}
      - never: stop nightly on a
  - when:
      - takes: {resource: weekly, operation: stop, time: 3min}
      - started-manually: {resource: weekly, on: b}
      - time-passes: 10s
    then:
      - {happens: stop weekly on b, within: 10s}
      - {runs: weekly, on: a}
