# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: connection-restarts
about: >
  The connection to a guest node without active resources is lost. It is restarted, and then the node is probed.
cluster: connection-restarts.xml
remote-nodes: connections
steps:
  - then:
      - in-order: [start vm on a, probe web on vm]
