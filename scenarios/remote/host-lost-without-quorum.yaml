# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: host-lost-without-quorum
about: >
  The member that holds the connection to a remote node is lost, and cannot be fenced without quorum. The connection cannot
  start elsewhere, so no stop or demotion is sent to the remote node.
cluster: host-lost-without-quorum.xml
quorum: given
remote-nodes: connections
steps:
  - then:
      - never: [stop web on far, demote db on far, start far, fence far]
