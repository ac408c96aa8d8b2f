# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: fenced-and-to-be-tried-later
about: >
  A remote node was fenced after its connection failed. The connection is retried after its reconnect interval, so the node
  is not fenced again.
cluster: fenced-and-to-be-tried-later.xml
remote-nodes: connections
steps:
  - then:
      - happens: stop far on a
