# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: old-failure-on-another-member
about: >
  The connection to a remote node is lost, while its old failure on another member expires. That fail count is cleared only after
  the fencing, so that the other member does not connect to a node that is about to be reset.
cluster: old-failure-on-another-member.xml
remote-nodes: connections
steps:
  - then:
      - in-order: [fence far, start web]
