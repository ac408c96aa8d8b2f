# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: move-to-a-broken-spare-after-old-failures
about: >-
  The role returns from a spare that can be neither promoted nor demoted, although two promotions on the former node have failed
  long before the move.
cluster: cluster.yaml
steps:
  - when:
      - add-constraint: {id: first-move, locate: validators, on: pcmk2, role: Promoted, score: INFINITY}
    then:
      - {runs: validator, on: pcmk2, role: Promoted}
  - when:
      - fails: {resource: validator, operation: promote, on: pcmk1, times: 2}
      - remove-constraint: first-move
      - add-constraint: {id: second-move, locate: validators, on: pcmk1, role: Promoted, score: INFINITY}
    then:
      - {runs: validator, on: pcmk2, role: Promoted}
  - when:
      - standby: pcmk2
    then:
      - {runs: validator, on: pcmk1, role: Promoted}
  - when:
      - unstandby: pcmk2
      - time-passes: 10min
    then:
      - {runs: validator, on: pcmk1, role: Promoted}
  - when:
      - fails: {resource: validator, operation: promote, on: pcmk2, times: always}
      - fails: {resource: validator, operation: demote, on: pcmk2, times: always}
      - remove-constraint: second-move
      - add-constraint: {id: third-move, locate: validators, on: pcmk2, role: Promoted, score: INFINITY}
    then:
      - {runs: validator, on: pcmk1, role: Promoted}
