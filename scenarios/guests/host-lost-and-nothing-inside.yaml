# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: host-lost-and-nothing-inside
about: >
  The member that runs the virtual machine of a guest node is lost, and no resource is active on the guest node. The
  guest node still counts as down until the member has been fenced.
cluster: host-lost-and-nothing-inside.xml
remote-nodes: connections
steps:
  - then:
      - in-order: [fence a, start machine on b, start vm on b]
