# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: standby-ends-without-new-blocks
about: The former machine leaves its standby during the wait, but its beacon node does not recover. The backup takes over as planned.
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
      - standby: pcmk1
      - time-passes: 2min
      - unstandby: pcmk1
    then:
      - never: start validator on pcmk1
      - {runs: validator, on: pcmk2}
