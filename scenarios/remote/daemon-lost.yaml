# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: daemon-lost
about: >
  The daemon of a remote node is lost right after a cleanup, so no history shows what runs there. The cluster fences
  the node before it starts anything.
cluster: daemon-lost.xml
remote-nodes: connections
steps:
  - then:
      - in-order: [fence far, start web on a]
      - {because: fence far, says: its daemon does not answer}
