# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: without-discovery
about: >
  A remote node whose resource discovery is disabled is not probed.
cluster: without-discovery.xml
remote-nodes: connections
steps:
  - then:
      - never: probe web on far
