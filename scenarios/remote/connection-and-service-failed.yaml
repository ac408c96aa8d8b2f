# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: connection-and-service-failed
about: >
  A service on a remote node failed, and the connection to the node failed too. The cluster attributes both failures to
  the node and fences it. It does not stop the service first, because the service's own failure no longer matters.
cluster: connection-and-service-failed.xml
remote-nodes: connections
steps:
  - then:
      - in-order: [fence far, start web]
      - never: stop web on far
