# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: signer-resumes-if-the-handover-is-overdue
about: If the other machine gets no more blocks, a validator that has left for lack of the clients' network resumes where it signed last.
cluster: ../ethereum-validator/cluster.yaml
always:
  - never-signed-twice: validator
steps:
  - when: [{chain: {block-interval: 12s}}, {time-passes: 1min}]
    then: [{runs: validator, on: pcmk1}]
  - when:
      - during: {action: stop validator on pcmk1, event: {lags: {node: pcmk2, by: 100s}}}
      - network: {loses-clients: pcmk1}
      - time-passes: 9min
    then:
      - happens: start validator on pcmk1
      - never: start validator on pcmk2
