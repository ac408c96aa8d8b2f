# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: daemon-lost
about: >
  The daemon of a guest node is lost right after a cleanup, so no history shows what runs there. The cluster stops
  the virtual machine before it starts anything.
cluster: daemon-lost.xml
remote-nodes: connections
steps:
  - then:
      - in-order: [stop machine on a, start web]
