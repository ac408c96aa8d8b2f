# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: target-has-no-result
about: >
  A live migration has failed on its source, and the target has no history. It is probed before the virtual machine
  starts on a third node, although probes are turned off.
cluster: target-has-no-result.xml
steps:
  - then:
      - in-order: [probe vm on b, start vm on c]
      - in-order: [stop vm on a, start vm on c]
