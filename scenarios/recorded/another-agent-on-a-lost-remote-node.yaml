# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: another-agent-on-a-lost-remote-node
about: >
  The agent of a service on a remote node was replaced, and the only member that reaches the node is lost. The service
  starts elsewhere after the fencing, without waiting for the remote node to delete its history.
cluster: another-agent-on-a-lost-remote-node.xml
remote-nodes: connections
steps:
  - then:
      - in-order: [fence far, start mail on a]
