# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: source-is-lost-while-it-sends
about: >
  The source is lost during migrate_to. A probe has missed the virtual machine on the target since, but it may have
  arrived afterwards. It is stopped there after the fencing, and only then started on a third node.
cluster: source-is-lost-while-it-sends.xml
steps:
  - then:
      - in-order: [fence a, stop vm on b, start vm on c]
      - {runs: vm, on: c}
