# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: connection-failed-and-never-heard-of
about: >
  The connection to a remote node failed to start, and the node has never reported. The connection may be retried, but the
  node's state remains unknown. The node is fenced before resources that may be active there start elsewhere.
cluster: connection-failed-and-never-heard-of.xml
remote-nodes: connections
steps:
  - then:
      - in-order: [fence far, start web]
