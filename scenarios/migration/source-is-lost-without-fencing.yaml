# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: source-is-lost-without-fencing
about: >
  The source is lost during migrate_to, and fencing is disabled. The virtual machine is stopped on the target before it
  starts on a third node.
cluster: source-is-lost-without-fencing.xml
steps:
  - then:
      - in-order: [stop vm on b, start vm on c]
      - {runs: vm, on: c}
