# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: failed-starts-are-retried
about: A start that has failed once on each node is tried again.
cluster:
  nodes: [a, b]
  witnesses: [w]
  resources:
    - {primitive: web, agent: "systemd:nginx"}
    - {primitive: power, agent: "stonith:fence_apc", parameters: {pcmk_host_list: "a,b"}}
steps:
  - when:
      - fails: {resource: web, operation: start, on: a}
      - fails: {resource: web, operation: start, on: b}
    then:
      - stopped: web
  - when:
      - time-passes: 15s
    then:
      - {runs: web, on: a}
