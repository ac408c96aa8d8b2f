# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: fenced-and-lost-for-good
about: >
  A remote node was fenced after its connection failed, and no member may retry the connection. The node's state is unknown,
  so it is fenced again.
cluster: fenced-and-lost-for-good.xml
remote-nodes: connections
steps:
  - then:
      - {because: fence far, says: the connection is unrecoverable}
