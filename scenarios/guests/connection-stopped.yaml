# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: connection-stopped
about: >
  The connection to a guest node is stopped, but a resource is still active on the node. The cluster restarts the
  virtual machine of the guest node to recover that resource.
cluster: connection-stopped.xml
remote-nodes: connections
steps:
  - then:
      - in-order: [stop machine on a, start web]
