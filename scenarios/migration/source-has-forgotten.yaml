# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: source-has-forgotten
about: >
  The source of a live migration has lost its history, so the virtual machine may be on either node. Both are probed
  before it starts, although the constraints turn probes off.
cluster: source-has-forgotten.xml
steps:
  - then:
      - in-order: [probe vm on a, probe vm on b, start vm on a]
