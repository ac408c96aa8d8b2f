# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: role-survives-a-power-loss
about: >
  A service with role commands needs neither a promotion score nor monitors. The role moves after fencing, and does not move back.
cluster: cluster.yaml
steps:
  - step: one instance is promoted
    then:
      - {runs: validator, on: pcmk1, role: Promoted}
      - in-order: [promote validator on pcmk1, monitor validator on pcmk1]
  - when:
      - loses-power: pcmk1
    then:
      - in-order: [fence pcmk1, promote validator on pcmk2]
  - step: an unknown role on the returning node does not disturb the promoted instance
    when:
      - fails: {resource: validator, operation: probe, on: pcmk1, code: 9}
      - comes-up: pcmk1
    then:
      - happens: stop validator on pcmk1
      - never: demote validator on pcmk2
      - {runs: validator, on: pcmk2, role: Promoted}
