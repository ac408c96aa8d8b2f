# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: connection-failed
about: >
  The connection to a remote node fails, and no other member may run it. The remote node is fenced, and then its
  resources start elsewhere.
cluster: connection-failed.xml
remote-nodes: connections
steps:
  - then:
      - in-order: [fence far, start web]
