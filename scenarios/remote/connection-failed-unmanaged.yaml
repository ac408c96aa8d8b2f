# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: connection-failed-unmanaged
about: >
  The connection to a remote node in maintenance failed. The cluster does not manage it, so it does nothing.
cluster: connection-failed-unmanaged.xml
remote-nodes: connections
steps:
  - then:
      - never: [fence far, start web, stop web on far]
