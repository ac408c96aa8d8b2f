# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: daemon-never-connected
about: >
  The daemon of a guest node did not connect in time, and that failure has expired. The virtual machine starts again,
  but the service that prefers the guest does not wait for it.
cluster: daemon-never-connected.xml
remote-nodes: connections
steps:
  - then:
      - in-order: [start machine on a, start vm on a]
      - in-order: [start web on a]
