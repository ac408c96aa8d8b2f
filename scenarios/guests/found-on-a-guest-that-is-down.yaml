# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: found-on-a-guest-that-is-down
about: >
  Two guest nodes each report an instance of a clone, and the first of them is down. The instance on the node that is up
  keeps running, and the virtual machine of that node does not restart.
cluster: found-on-a-guest-that-is-down.xml
remote-nodes: connections
steps:
  - then:
      - never: [stop web on vm2, stop machine2]
      - in-order: [start machine1 on a, start web on vm1]
