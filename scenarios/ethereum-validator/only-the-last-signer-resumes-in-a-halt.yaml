# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: only-the-last-signer-resumes-in-a-halt
about: While the chain is halted, nothing restarts, and the backup does not take over.
cluster: cluster.yaml
always:
  - never-signed-twice: validator
steps:
  - step: both machines follow the chain, and one signs
    when:
      - chain: {block-interval: 12s}
    then:
      - {runs: followers, on: [pcmk1, pcmk2]}
      - {runs: validator, on: pcmk1}
  - step: the chain halts
    when:
      - chain: halts
      - time-passes: 3min
    then:
      - happens: nothing
  - step: the active machine loses power
    when:
      - loses-power: pcmk1
      - time-passes: 8min
    then:
      - stopped: validator
  - step: it returns, and no longer counts as the last signer
    when:
      - comes-up: pcmk1
    then:
      - stopped: validator
  - step: the backup has waited longer, and takes the first new block
    when:
      - chain: resumes
      - time-passes: 1min
    then:
      - {runs: validator, on: pcmk2}
