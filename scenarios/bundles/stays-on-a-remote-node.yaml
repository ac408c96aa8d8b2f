# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: stays-on-a-remote-node
about: >
  A container runs on a remote node, and the connection to it on a member. When the container may run on that member too,
  it stays where it is.
cluster:
  options: {fencing-enabled: false}
  defaults: {resource: {resource-stickiness: 100}}
  nodes: [a]
  resources:
    - {primitive: far, agent: "ocf:pacemaker:remote", operations: {monitor: 10s}}
    - bundle: box
      container: {engine: podman, image: "web:1", replicas: 1}
      network: {ip-range-start: 192.0.2.10, control-port: 9999}
      of: {primitive: inside, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}}
  constraints:
    - {id: at-first, locate: box, on: far, score: INFINITY}
remote-nodes: connections
steps:
  - then:
      - {runs: box-podman-0, on: far}
  - when:
      - remove-constraint: at-first
    then:
      - never: stop box-podman-0
