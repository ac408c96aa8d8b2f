# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: move-to-a-spare-that-cannot-sign
about: A move to a spare whose promotion keeps failing is suspended after two attempts, until a cleanup.
cluster: cluster.yaml
steps:
  - then:
      - {runs: validator, on: pcmk1, role: Promoted}
  - when:
      - fails: {resource: validator, operation: promote, on: pcmk2, times: always}
      - add-constraint: {id: cli-prefer-validators, locate: validators, on: pcmk2, role: Promoted, score: INFINITY}
    then:
      - {runs: validator, on: pcmk1, role: Promoted}
  - when:
      - repaired: validator
      - cleaned-up: validator
    then:
      - {runs: validator, on: pcmk2, role: Promoted}
