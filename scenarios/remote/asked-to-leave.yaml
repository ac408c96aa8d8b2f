# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: asked-to-leave
about: >
  A remote node asks to shut down. Its resources move to other nodes, and then its connection stops.
cluster: asked-to-leave.xml
remote-nodes: connections
steps:
  - then:
      - in-order: [stop web on far, stop far on a]
      - in-order: [stop web on far, start web]
