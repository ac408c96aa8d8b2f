# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: machine-stops
about: >
  An operator stops the virtual machine of a guest node. The resources on the guest node stop first, and nothing is probed
  there.
cluster: machine-stops.xml
remote-nodes: connections
steps:
  - then:
      - in-order: [stop web on vm, stop vm on a, stop machine on a]
      - never: probe log on vm
