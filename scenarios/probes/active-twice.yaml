# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: active-twice
about: >
  A service that is found active twice is stopped everywhere and started once.
cluster:
  options: {fencing-enabled: false}
  nodes: [a, b]
  resources:
    - {primitive: web, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}}
steps:
  - when:
      - started-manually: {resource: web, on: a}
      - started-manually: {resource: web, on: b}
    then:
      - in-order: [stop web on a, start web]
      - in-order: [stop web on b, start web]
      - {runs: web, on: a}
