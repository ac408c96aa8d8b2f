# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: failover-is-still-tried
about: >
  A failed examination changes only readiness. It outlasts a cleanup, and keeps no service from moving.
cluster:
  options: {fencing-enabled: false}
  nodes: [a, b]
  resources:
    - primitive: web
      agent: systemd:nginx
      operations: {monitor: {interval: 10s, enabled: false}}
      checks:
        config: {command: "nginx -t", role: Stopped}
        backups: {command: "check-backups", affects: status}
steps:
  - then:
      - {runs: web, on: a}
      - never: monitor web
  - when:
      - check: {name: backups, fails: true}
    then:
      - {ready-for: web, on: b}
      - happens: nothing
  - when:
      - check: {name: config, fails: true}
    then:
      - {not-ready-for: web, on: b}
      - {ready-for: web, on: a}
      - happens: nothing
  - when:
      - check: {name: config}
    then:
      - {ready-for: web, on: b}
  - when:
      - examination: {resource: web, on: b, reason: the unit is masked}
      - cleaned-up: {resource: web}
    then:
      - {not-ready-for: web, on: b}
      - {failures: web, on: b, count: 0}
  - when:
      - standby: a
    then:
      - {runs: web, on: b}
