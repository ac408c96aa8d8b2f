# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: no-container-runs
about: >
  A resource that is ordered after a bundle stops when no container of the bundle runs.
cluster:
  options: {fencing-enabled: false}
  nodes: [a, b]
  resources:
    - bundle: proxy
      container: {engine: podman, image: "proxy:1", replicas: 1}
    - {primitive: web, agent: "ocf:pacemaker:Dummy"}
  constraints:
    - {order: [proxy, web]}
steps:
  - then:
      - happens: start web
  - when:
      - resource-options: {resource: proxy, values: {target-role: Stopped}}
    then:
      - stopped: web
