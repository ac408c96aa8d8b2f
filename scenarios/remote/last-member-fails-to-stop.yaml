# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: last-member-fails-to-stop
about: >
  A healthy remote node is not fenced when the last member is lost, because nothing could take over.
cluster:
  nodes: [a, b]
  resources:
    - {primitive: power, agent: "stonith:fence_dummy"}
    - {primitive: far, agent: "ocf:pacemaker:remote"}
    - {primitive: web, agent: "systemd:web"}
    - {primitive: local, agent: "systemd:local"}
  constraints:
    - {locate: web, on: far, score: INFINITY}
    - {locate: local, on: a, score: INFINITY}
steps:
  - when: [{standby: b}]
    then: [{runs: web, on: far}]
  - when:
      - fails: {resource: local, operation: stop, code: 1}
      - resource-options: {resource: local, values: {target-role: Stopped}}
    then:
      - never: fence far
      - happens: fence a
