# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: engine-is-missing
about: >
  On a node without the container engine, the probe of each container fails because its agent is not installed. So no
  container can run there. The replica that starts on another node does not count as active twice, and keeps running.
cluster:
  options: {fencing-enabled: false}
  nodes: [a, b]
  resources:
    - bundle: box
      container: {engine: podman, image: "web:1", replicas: 1}
      network: {ip-range-start: 192.0.2.10, control-port: 9999}
      of: {primitive: inside, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}}
  constraints:
    - {locate: box, on: b, score: 10}
steps:
  - when:
      - fails: {resource: box-podman-0, operation: probe, on: a, code: 5}
      - fails: {resource: box-podman-0, operation: start, on: a, code: 5, times: always}
    then:
      - {runs: inside, on: box-0}
      - {runs: box-podman-0, on: b}
      - never: stop box-podman-0
      - unnoticed: box-podman-0
