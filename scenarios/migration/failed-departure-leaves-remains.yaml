# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: failed-departure-leaves-remains
about: >
  A live migration has failed, and a probe no longer finds the virtual machine on its source. It is still stopped there
  before it starts again, because the migration may have left something behind.
cluster: failed-departure-leaves-remains.xml
steps:
  - then:
      - in-order: [stop vm on a, start vm on a]
