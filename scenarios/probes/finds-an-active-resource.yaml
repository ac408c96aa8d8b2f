# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: finds-an-active-resource
about: >
  A probe finds that a service is already running. The cluster manages it on that node and does not start it a second time.
cluster:
  options: {fencing-enabled: false}
  nodes: [a, b]
  resources:
    - {primitive: web, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}}
always:
  - never-active-twice: web
steps:
  - when:
      - started-manually: {resource: web, on: b}
    then:
      - happens: [probe web on a]
      - {runs: web, on: b}
      - never: [start web, stop web]
      - happens: monitor web on b
