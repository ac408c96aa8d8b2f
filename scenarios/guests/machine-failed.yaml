# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: machine-failed
about: >
  The virtual machine of a guest node fails. Once the virtual machine has stopped, the resources that ran in it can be
  recovered safely, without a fencing device.
cluster: machine-failed.xml
remote-nodes: connections
steps:
  - then:
      - in-order: [stop machine on a, start machine, start vm, start web]
