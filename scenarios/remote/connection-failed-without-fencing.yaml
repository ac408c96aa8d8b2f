# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: connection-failed-without-fencing
about: >
  Fencing is disabled, and an unmanaged connection to a remote node failed but counts as active. The resources recorded
  on the remote node therefore count as active too, and do not start a second time.
cluster: connection-failed-without-fencing.xml
remote-nodes: connections
steps:
  - then:
      - never: start web
