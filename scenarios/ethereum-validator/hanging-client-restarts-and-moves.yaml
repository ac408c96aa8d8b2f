# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: hanging-client-restarts-and-moves
about: A validator client that does not answer is noticed although its beacon node advances.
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
  - step: the first failure restarts the client without a wait
    when:
      - check: {name: answers, on: pcmk1, fails: true}
      - time-passes: 1min
    then:
      - {happens: start validator on pcmk1, within: 5s, after: stop validator}
  - step: the second failure moves it
    when:
      - time-passes: 4min
    then:
      - {happens: start validator on pcmk2, at-least: 396s, after: stop validator}
      - never: stop beacon
