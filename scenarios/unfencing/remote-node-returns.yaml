# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: remote-node-returns
about: >
  A remote node was fenced, and its daemon is back. It is unfenced before a resource starts there.
cluster: remote-node-returns.xml
remote-nodes: connections
steps:
  - then:
      - in-order: [unfence far, start web on far]
