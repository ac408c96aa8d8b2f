# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: primary-lost-during-promotion
about: >
  The node loses power while it is promoted. The others are told, and the address starts with the next primary.
cluster: cluster.yaml
steps:
  - when:
      - during: {action: promote db on a, event: {loses-power: a}}
    then:
      - in-order: [fence a, post-stop db on c, promote db on b, start address on b]
      - never: start address on a
