# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: connection-moves
about: >
  A connection with live migration disabled moves to another member. Resources that must stop on the remote node stop
  before the connection does.
cluster: connection-moves.xml
remote-nodes: connections
steps:
  - then:
      - in-order: [stop web on far, stop far on a, start far on b]
