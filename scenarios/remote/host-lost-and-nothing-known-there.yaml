# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: host-lost-and-nothing-known-there
about: >
  The only member that can reach a remote node is lost, and a service was never probed there. It may be active, so the remote
  node is fenced before the service starts elsewhere.
cluster: host-lost-and-nothing-known-there.xml
remote-nodes: connections
steps:
  - then:
      - happens: fence far
      - in-order: [fence far, start web on b]
      - {because: fence far, says: resources are in unknown state}
