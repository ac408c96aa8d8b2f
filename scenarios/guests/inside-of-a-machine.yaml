# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: inside-of-a-machine
about: >
  The container option of a resource names the virtual machine of a guest node, or the connection to the guest node. In
  both cases the resource runs on the guest node.
cluster: inside-of-a-machine.xml
remote-nodes: connections
steps:
  - then:
      - happens: [start web on vm, start log on vm]
