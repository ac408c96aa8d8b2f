# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: daemon-restarted-during-stop
about: >
  An interrupted stop is listed as a failed start. It is repeated, and the on-fail option of the start does not apply.
cluster: daemon-restarted-during-stop.xml
steps:
  - then:
      - happens: stop web on a
      - never: fence a
