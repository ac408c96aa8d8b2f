# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: watchdog-resets-the-minority
about: >
  A member without a majority gets no lease, so its watchdog resets it. That ends even the services that its
  no-quorum-policy would keep running.
cluster:
  options: {fencing-watchdog-timeout: -1, no-quorum-policy: freeze}
  nodes: {a: {watchdog: 25s}, b: {watchdog: 25s}, c: {watchdog: 25s}}
  resources:
    - {primitive: web, agent: "systemd:web"}
steps:
  - then:
      - {runs: web, on: a}
  - when:
      - network: {splits: [[a], [b], [c]]}
      - time-passes: 30s
    then:
      - stopped: web
      - never: [stop web, fence a]
