# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: old-failure-of-the-connection
about: >
  A connection failed longer ago than its reconnect interval, and its node was fenced. The failure is forgotten, and needs no
  further action.
cluster: old-failure-of-the-connection.xml
remote-nodes: connections
steps:
  - then:
      - happens: monitor far on a
      - never: [fence far, stop far]
