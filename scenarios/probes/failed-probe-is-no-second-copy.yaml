# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: failed-probe-is-no-second-copy
about: With multiple-active stop_only, a probe that fails stops the service everywhere. It has shown no copy, so no cleanup is needed.
cluster:
  options: {fencing-enabled: false}
  nodes: [a, b, c]
  resources:
    - {primitive: web, agent: "ocf:pacemaker:Dummy", options: {multiple-active: stop_only}}
steps:
  - then:
      - {runs: web, on: a}
  - when:
      - shuts-down: b
    then:
      - {runs: web, on: a}
  - when:
      - fails: {resource: web, operation: probe, on: b, code: 1}
      - comes-up: b
    then:
      - happens: stop web on b
      - {runs: web, on: a}
