# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: active-twice-and-one-kept
about: >
  With multiple-active stop_unexpected, of two active instances only the one on the wrong node is stopped.
cluster:
  options: {fencing-enabled: false}
  nodes: [a, b]
  resources:
    - {primitive: web, agent: "ocf:pacemaker:Dummy", options: {multiple-active: stop_unexpected}}
  constraints:
    - {locate: web, on: b, score: 20}
steps:
  - when:
      - started-manually: {resource: web, on: a}
      - started-manually: {resource: web, on: b}
    then:
      - happens: stop web on a
      - {runs: web, on: b}
      - never: stop web on b
