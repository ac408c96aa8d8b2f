# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: host-lost
about: >
  The member that holds the connection to a remote node is lost. The connection starts on the other member, and stops on the
  remote node wait for that.
cluster: host-lost.xml
remote-nodes: connections
witnesses: [arbiter]
steps:
  - then:
      - in-order: [start far on b, stop web on far]
      - in-order: [start far on b, demote db on far]
      - never: fence far
