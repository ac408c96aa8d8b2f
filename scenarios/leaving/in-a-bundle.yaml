# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: in-a-bundle
about: >
  A node is shut down while the cluster is in maintenance, and a container keeps running there. When maintenance ends,
  the node is fenced before the service in the container starts again.
cluster:
  options: {fencing-enabled: true}
  nodes: [a, b]
  resources:
    - bundle: shop
      container: {engine: podman, image: "shop:1", replicas: 1}
      network: {ip-range-start: 192.0.2.10, control-port: 9999}
      of: {primitive: till, agent: "ocf:heartbeat:Dummy"}
    - {primitive: power, agent: "stonith:fence_dummy"}
  constraints:
    - {locate: shop, on: a, score: 50}
always:
  - never-active-twice: till
steps:
  - then:
      - happens: start till
  - when:
      - enters-maintenance: cluster
      - shuts-down: a
    then:
      - never: start shop
  - when:
      - leaves-maintenance: cluster
    then:
      - in-order: [fence a, start till]
