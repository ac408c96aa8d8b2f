# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: connection-gone
about: >
  The monitor of a connection detects that it is lost. The remote node is fenced before the connection restarts or any of its
  resources starts elsewhere.
cluster: connection-gone.xml
remote-nodes: connections
steps:
  - then:
      - in-order: [fence far, start web]
