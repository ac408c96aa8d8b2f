# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: long-handover-is-completed
about: A validator that has stopped for lack of the clients' network awaits its handover, instead of resuming where it was.
cluster: ../ethereum-validator/cluster.yaml
always:
  - never-signed-twice: validator
steps:
  - when: [{chain: {block-interval: 12s}}, {time-passes: 1min}]
    then: [{runs: validator, on: pcmk1}]
  - when: [{network: {loses-clients: pcmk1}}, {time-passes: 10min}]
    then:
      - {happens: start validator on pcmk2, at-least: 396s, after: stop validator on pcmk1}
      - never: start validator on pcmk1
      - never: stop beacon
