# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: leader-changes-during-promotion
about: >
  The next leader waits for the promotion that it did not order, and sends its notifications.
cluster: cluster.yaml
steps:
  - when:
      - during: {action: promote db on a, event: {leader: changes}}
    then:
      - in-order: [promote db on a, post-promote db on b, start address on a]
      - happens: post-promote db on c
