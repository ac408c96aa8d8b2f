# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: no-place-for-the-connection
about: >
  No member may run the connection to a remote node, and resources may be active there. The remote node is fenced, and
  then its resources start elsewhere.
cluster: no-place-for-the-connection.xml
remote-nodes: connections
steps:
  - then:
      - in-order: [fence far, start web]
