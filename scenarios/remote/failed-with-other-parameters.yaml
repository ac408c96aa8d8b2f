# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: failed-with-other-parameters
about: >
  A connection with a reconnect interval failed, and has new parameters since then. So the failure is forgotten, but only
  after the node has been fenced.
cluster: failed-with-other-parameters.xml
remote-nodes: connections
steps:
  - then:
      - in-order: [fence far, start web]
