# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: unmanaged-and-never-heard-of
about: >
  An unmanaged connection failed, and its remote node has never reported. The connection stays unchanged, and resources that
  wait for a node start on a member.
cluster: unmanaged-and-never-heard-of.xml
remote-nodes: connections
steps:
  - then:
      - {runs: web, on: b}
      - never: [fence far, stop far, start far]
