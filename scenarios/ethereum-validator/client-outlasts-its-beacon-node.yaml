# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: client-outlasts-its-beacon-node
about: A restart of the beacon node leaves the validator client alone. The client moves only if its beacon node stays stopped.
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
  - step: the beacon node exits
    when:
      - fails: {resource: beacon, operation: monitor, on: pcmk1, code: 7}
    then:
      - happens: start beacon on pcmk1
      - never: stop validator
  - step: it exits again
    when:
      - fails: {resource: beacon, operation: monitor, on: pcmk1, code: 7}
    then:
      - {happens: start validator on pcmk2, at-least: 396s, after: stop validator}
