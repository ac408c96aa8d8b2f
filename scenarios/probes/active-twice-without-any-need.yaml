# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: active-twice-without-any-need
about: >
  A service that requires neither fencing nor quorum was started manually on two nodes. It is still stopped on both, and
  then started on one.
cluster:
  options: {fencing-enabled: false, no-quorum-policy: ignore}
  nodes: [a, b]
  resources:
    - {primitive: web, agent: "ocf:pacemaker:Dummy"}
steps:
  - when:
      - started-manually: {resource: web, on: a}
      - started-manually: {resource: web, on: b}
    then:
      - happens: [stop web on a, stop web on b, start web]
