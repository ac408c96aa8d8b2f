# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: only-the-target-remembers
about: >
  The only record of a live migration is a migrate_from without a result. The virtual machine counts as active on the
  target, so it does not start on the preferred node, but migrates there.
cluster: only-the-target-remembers.xml
steps:
  - then:
      - never: start vm
      - happens: migrate vm on c
