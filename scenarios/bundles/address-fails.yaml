# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: address-fails
about: >
  The address of a container cannot be started. The container stops.
cluster: address-fails.xml
steps:
  - then:
      - {rules-about: proxy, mention: "only while its address does"}
