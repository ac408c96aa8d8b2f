# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: host-lost
about: >
  The member that runs the virtual machine of a guest node is lost. Once the member has been fenced, the guest node is
  safe as well, and its resources are recovered.
cluster: host-lost.xml
remote-nodes: connections
steps:
  - then:
      - in-order: [fence a, start machine on b, start vm on b, start web]
