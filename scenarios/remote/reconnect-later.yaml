# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: reconnect-later
about: >
  The connection to a remote node fails and has a reconnect interval. The node is fenced, and the connection stays stopped
  until the interval ends.
cluster: reconnect-later.xml
remote-nodes: connections
steps:
  - then:
      - in-order: [fence far, start web]
