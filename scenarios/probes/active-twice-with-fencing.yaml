# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: active-twice-with-fencing
about: >
  A service that must not run twice was started manually on two nodes. It is stopped on both before it starts.
cluster:
  nodes: [a, b]
  resources:
    - {primitive: web, agent: "ocf:pacemaker:Dummy"}
    - {primitive: fencer, agent: "stonith:fence_dummy"}
steps:
  - when:
      - started-manually: {resource: web, on: a}
      - started-manually: {resource: web, on: b}
    then:
      - happens: [stop web on a, stop web on b, start web]
      - {node: a, is: online}
