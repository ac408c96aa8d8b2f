# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: only-members-connect
about: >
  Connections to remote nodes, fencing devices and the virtual machines of guest nodes run only on members, even if a
  constraint prefers a remote node.
cluster: only-members-connect.xml
remote-nodes: connections
steps:
  - then:
      - never: [start near on far, start machine on far, start fencer on far]
      - happens: start near
