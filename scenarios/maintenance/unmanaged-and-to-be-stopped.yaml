# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: unmanaged-and-to-be-stopped
about: >
  A resource whose target role is Stopped keeps running while it is unmanaged, and its monitor continues. When it is
  managed again, it stops.
cluster:
  options: {fencing-enabled: false}
  nodes: [a, b]
  resources:
    - primitive: web
      agent: ocf:pacemaker:Dummy
      operations: {monitor: 10s}
      options: {is-managed: false, target-role: Stopped}
always:
  - never-active-twice: web
steps:
  - when:
      - started-manually: {resource: web, on: a}
    then:
      - happens: monitor web on a
      - never: [stop web, start web]
      - {runs: web, on: a}
  - when:
      - resource-options: {resource: web, values: {is-managed: true}}
    then:
      - happens: stop web on a
      - stopped: web
