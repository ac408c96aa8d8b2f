# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: host-lost-for-good
about: >
  The only member that can reach a remote node is lost. The cluster can no longer manage the resources on the remote
  node, so it fences the node and starts them elsewhere.
cluster: host-lost-for-good.xml
remote-nodes: connections
steps:
  - then:
      - happens: fence far
      - in-order: [fence far, start web on b]
      - {because: fence far, says: connection is unrecoverable}
