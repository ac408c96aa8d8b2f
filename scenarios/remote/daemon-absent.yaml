# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: daemon-absent
about: >
  A remote node was fenced and has not returned. Its connection stays stopped, and no resource waits for it.
cluster: daemon-absent.xml
remote-nodes: connections
steps:
  - then:
      - never: start far
      - never: fence far
      - happens: start web on a
