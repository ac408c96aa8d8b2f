# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: standby-during-promotion
about: >
  A replica's node goes into standby during the promotion. The replica learns of the primary before it stops.
cluster: cluster.yaml
steps:
  - when:
      - during: {action: promote db on a, event: {standby: c}}
    then:
      - in-order: [promote db on a, post-promote db on c, stop db on c]
      - in-order: [post-promote db on b, start address on a]
