# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: check-fails-everywhere
about: >
  A check fails on every node. The service tries each node once, and then restarts in place, although it prefers the first node and
  failures expire. Once the check has passed, the next failure moves it again.
cluster:
  nodes: [ash, elm, oak]
  defaults: {resource: {migration-threshold: 1, failure-timeout: 3min, resource-stickiness: 100}}
  resources:
    - primitive: web
      agent: systemd:nginx
      checks:
        up: {http: "http://127.0.0.1/health"}
    - {primitive: pdu, agent: "stonith:fence_apc", parameters: {pcmk_host_list: "ash,elm,oak"}}
  constraints:
    - {locate: web, on: ash, score: 500}
    - {locate: web, on: elm, score: 10}
steps:
  - then:
      - {runs: web, on: ash}
  - step: two failures in a row are tolerated
    when:
      - check: {name: up}
      - time-passes: 5s
      - check: {name: up, fails: true}
      - time-passes: 20s
    then:
      - happens: nothing
  - when:
      - time-passes: 7min
    then:
      - in-order: [start web on elm, start web on oak]
      - never: start web on ash
      - {runs: web, on: oak}
  - step: after the recovery, its preference counts again
    when:
      - check: {name: up}
      - time-passes: 1min
    then:
      - {runs: web, on: ash}
  - when:
      - check: {name: up, on: ash, fails: true}
      - time-passes: 1min
    then:
      - {runs: web, on: elm}
