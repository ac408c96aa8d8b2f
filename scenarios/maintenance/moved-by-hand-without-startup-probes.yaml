# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: moved-by-hand-without-startup-probes
about: >
  Startup probes are disabled. An operator moves a service by hand during maintenance. The cluster still finds it when the
  maintenance ends, and does not start it a second time.
cluster:
  options: {enable-startup-probes: false}
  nodes: [a, b]
  resources:
    - {primitive: web, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}}
    - {primitive: fencer, agent: "stonith:fence_xvm"}
  constraints:
    - {locate: web, on: a, score: 50}
steps:
  - then:
      - {runs: web, on: a}
  - when:
      - enters-maintenance: cluster
    then:
      - {resource: web, is: unmanaged}
  - when:
      - dies: web
      - started-manually: {resource: web, on: b}
    then:
      - happens: nothing
  - when:
      - leaves-maintenance: cluster
    then:
      - in-order: [stop web on b, start web on a]
      - {runs: web, on: a}
