# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: machine-only-on-members
about: >
  A virtual machine that is a guest node never runs on a remote node, even if no member may run it.
cluster: machine-only-on-members.xml
remote-nodes: connections
steps:
  - then:
      - stopped: machine
