# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: slow-beacon-node-gives-way
about: The active machine keeps importing blocks, but falls far behind the backup. The validator moves, and the beacon nodes stay.
cluster: cluster.yaml
always:
  - never-signed-twice: validator
steps:
  - step: the validator starts
    when:
      - chain: {block-interval: 12s}
    then:
      - {runs: validator, on: pcmk1}
  - step: a small lag changes nothing
    when:
      - lags: {node: pcmk1, by: 90s}
      - time-passes: 2min
      - lags: {node: pcmk1, by: 150s}
      - time-passes: 4min
    then:
      - {runs: validator, on: pcmk1}
      - happens: nothing
  - step: the lag exceeds three minutes
    when:
      - lags: {node: pcmk1, by: 4min}
      - time-passes: 15min
    then:
      - {runs: validator, on: pcmk2}
      - never: stop beacon
      - {because: stop validator on pcmk1, says: it moves to pcmk2}
