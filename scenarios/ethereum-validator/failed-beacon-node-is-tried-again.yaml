# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: failed-beacon-node-is-tried-again
about: Failures have banned the beacon node from the backup. It starts there all the same when the validator has no other place.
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
      - dies: {resource: beacon, on: pcmk2}
      - time-passes: 30s
      - dies: {resource: beacon, on: pcmk2}
      - time-passes: 1min
    then:
      - {runs: beacon, on: pcmk1}
  - when:
      - loses-power: pcmk1
    then:
      - {runs: validator, on: pcmk2}
