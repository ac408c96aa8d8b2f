# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: old-failure-and-not-fenced
about: >
  A connection failed longer ago than its reconnect interval, but its node was not fenced. The node is fenced first.
cluster: old-failure-and-not-fenced.xml
remote-nodes: connections
steps:
  - then:
      - in-order: [fence far, start web]
