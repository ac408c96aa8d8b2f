# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: slow-service-gets-more-time
about: Each start after which the check has never passed doubles the time for the next one.
cluster:
  nodes: [a, b]
  witnesses: [w]
  resources:
    - primitive: web
      agent: systemd:nginx
      options: {migration-threshold: INFINITY}
      checks:
        up: {http: "http://127.0.0.1/up"}
    - {primitive: power, agent: "stonith:fence_apc", parameters: {pcmk_host_list: "a,b"}}
steps:
  - step: the first two starts get one and two minutes
    when:
      - check: {name: up, fails: true}
      - time-passes: 5min
    then:
      - {failures: web, on: a, count: 2}
  - step: the third one gets four
    when:
      - time-passes: 2min
    then:
      - never: stop web
  - when:
      - check: {name: up}
      - time-passes: 10min
    then:
      - never: stop web
