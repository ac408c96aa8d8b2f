# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: takeover-waits-for-an-epoch
about: After a power loss, a backup that is two blocks behind signs only when over an epoch has passed.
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
  - step: the backup falls behind
    when:
      - lags: {node: pcmk2, by: 24s}
      - time-passes: 1min
    then:
      - happens: nothing
  - step: the active machine loses power
    when:
      - loses-power: pcmk1
    then:
      - {happens: start validator on pcmk2, at-least: 420s, within: 440s, after: fence pcmk1}
      - never: stop beacon on pcmk2
  - step: it returns as the backup
    when:
      - comes-up: pcmk1
    then:
      - {runs: followers, on: [pcmk1, pcmk2]}
      - never: stop validator
