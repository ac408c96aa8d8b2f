# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: connection-stopped-on-purpose
about: >
  An operator stops the connection to a remote node. All resources on the remote node stop first, and start elsewhere.
cluster: connection-stopped-on-purpose.xml
remote-nodes: connections
steps:
  - then:
      - in-order: [stop web on far, stop far on a]
      - in-order: [stop web on far, start web]
      - never: fence far
