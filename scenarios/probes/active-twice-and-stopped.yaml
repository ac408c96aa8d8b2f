# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: active-twice-and-stopped
about: >
  With multiple-active stop_only, a service that is found active on two nodes is stopped on both, until a cleanup.
cluster:
  options: {fencing-enabled: false}
  nodes: [a, b]
  resources:
    - {primitive: web, agent: "ocf:pacemaker:Dummy", options: {multiple-active: stop_only}}
steps:
  - when:
      - started-manually: {resource: web, on: a}
      - started-manually: {resource: web, on: b}
    then:
      - happens: [stop web on a, stop web on b]
      - stopped: web
  - when:
      - leader: changes
      - shuts-down: b
      - time-passes: 1h
      - comes-up: b
    then:
      - never: start web
  - when:
      - cleaned-up: web
    then:
      - {runs: web, on: a}
