# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: leaves-in-maintenance
about: >
  A remote node whose connection is not managed asks to shut down. It leaves, and its service keeps running.
cluster: leaves-in-maintenance.xml
steps:
  - then:
      - never: stop web
      - never: fence far
