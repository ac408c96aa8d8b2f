# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: silent-without-fencing
about: >
  Fencing is disabled, and the daemon of a member does not answer. The member counts as down, and its resource starts on
  another node.
cluster: silent-without-fencing.xml
quorum: given
steps:
  - then:
      - {because: b, says: should be running but does not answer}
