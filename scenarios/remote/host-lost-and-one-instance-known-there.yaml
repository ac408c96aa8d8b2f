# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: host-lost-and-one-instance-known-there
about: >
  The only member that can reach a remote node is lost. A probe found no instance of an anonymous clone there. Its instances
  are interchangeable, so one probe is sufficient, and the remote node is not fenced.
cluster: host-lost-and-one-instance-known-there.xml
remote-nodes: connections
steps:
  - then:
      - happens: start web on b
      - never: fence far
