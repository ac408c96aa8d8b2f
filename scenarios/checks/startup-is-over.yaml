# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: startup-is-over
about: A check passes from the start, so its startup time is over when it first fails. Three failures take 30 s.
cluster:
  nodes: [ash, elm]
  resources:
    - primitive: web
      agent: systemd:nginx
      checks:
        up: {http: "http://127.0.0.1/health", startup: 30min}
        quick: {tcp: "127.0.0.1:80", interval: 100ms}
    - {primitive: pdu, agent: "stonith:fence_apc", parameters: {pcmk_host_list: "ash,elm"}}
steps:
  - step: passing checks do not count against the limit of timed events
    when:
      - time-passes: 3h
    then:
      - {runs: web, on: ash}
  - when:
      - check: {name: up, on: ash, fails: true}
      - time-passes: 1min
    then:
      - {happens: stop web on ash, at-least: 20s, within: 31s}
