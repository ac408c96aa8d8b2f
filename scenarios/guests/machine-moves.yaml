# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: machine-moves
about: >
  The virtual machine of a guest node moves. The resources on the guest node stop first, and nothing is probed there before
  the move.
cluster: machine-moves.xml
remote-nodes: connections
steps:
  - then:
      - in-order: [stop vm on a, stop machine on a, start machine on b, start vm on b]
      - in-order: [start vm on b, probe log on vm]
