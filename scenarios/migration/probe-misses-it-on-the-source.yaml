# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: probe-misses-it-on-the-source
about: >
  Between the two halves of a live migration, a probe no longer finds the virtual machine on the source. That is to be
  expected, so the migration is completed.
cluster: probe-misses-it-on-the-source.xml
steps:
  - then:
      - in-order: [migrate vm on b, stop vm on a]
      - never: [start vm, stop vm on b]
