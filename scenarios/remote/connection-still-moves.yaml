# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: connection-still-moves
about: >
  The live migration of a connection to another member has not completed yet. Stops on the remote node wait for its end,
  because either member may hold the connection.
cluster: connection-still-moves.xml
clock: 2026-01-01T00:02:00Z
remote-nodes: connections
steps:
  - then:
      - in-order: [migrate far on b, stop web on far]
