# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: active-twice-and-blocked
about: >
  With multiple-active block, a service that is found active on two nodes is left unchanged, so that an operator can
  decide.
cluster:
  options: {fencing-enabled: false}
  nodes: [a, b]
  resources:
    - {primitive: web, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}, options: {multiple-active: block}}
steps:
  - when:
      - started-manually: {resource: web, on: a}
      - started-manually: {resource: web, on: b}
    then:
      - {resource: web, is: blocked}
      - {runs: web, on: [a, b]}
      - never: [stop web, start web]
