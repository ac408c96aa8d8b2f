# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: machine-returns-without-new-blocks
about: The former machine is back during the wait, but its beacon node does not recover. The backup takes over as planned.
cluster: cluster.yaml
always:
  - never-signed-twice: validator
steps:
  - step: the validator starts
    when:
      - chain: {block-interval: 12s}
    then:
      - {runs: validator, on: pcmk1}
  - when:
      - lags: {node: pcmk1}
      - loses-power: pcmk1
      - time-passes: 2min
      - comes-up: pcmk1
    then:
      - never: start validator on pcmk1
      - {runs: validator, on: pcmk2}
