# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: connection-down
about: >
  The connection to a remote node is down, and resources may still be active there. The cluster starts the connection to
  determine their state, and does not fence the node. Stops and demotions on the remote node wait for the connection.
cluster: connection-down.xml
remote-nodes: connections
steps:
  - then:
      - in-order: [start far, stop web on far]
      - in-order: [start far, stop log on a, start log on far]
      - never: fence far
