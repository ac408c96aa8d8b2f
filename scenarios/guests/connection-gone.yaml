# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: connection-gone
about: >
  The connection to a guest node is lost while its virtual machine still runs. The machine restarts, and all resources on the
  guest node are recovered.
cluster: connection-gone.xml
remote-nodes: connections
steps:
  - then:
      - in-order: [stop machine on a, start machine, start web]
      - never: start web on b
