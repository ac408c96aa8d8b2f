# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: unmanaged-without-a-target
about: >
  The target of a live migration has left, and the virtual machine is unmanaged. The cluster leaves it alone, but reports it
  as failed, because it no longer runs on its source.
cluster: unmanaged-without-a-target.xml
steps:
  - then:
      - {resource: vm, is: failed}
      - never: [stop vm, start vm]
