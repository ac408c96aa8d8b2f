# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: another-signer-is-detected
about: After a signer has detected another one, all instances follow the chain, and none signs until a cleanup.
cluster:
  nodes: [ash, elm]
  resources:
    - clone: signers
      options: {promotable: true}
      of:
        primitive: signer
        agent: systemd:signer
        roles: {promote: identity on, demote: identity off, query: identity role}
        options: {x-drover-other-signer-exit-codes: 2, failure-timeout: 1min}
    - {primitive: pdu, agent: "stonith:fence_apc", parameters: {pcmk_host_list: "ash,elm"}}
steps:
  - then:
      - {runs: signer, on: ash, role: Promoted}
  - when:
      - fails: {resource: signer, operation: monitor, on: ash, code: 180}
      - add-constraint: {id: cli-prefer-signers, locate: signers, on: elm, role: Promoted, score: INFINITY}
      - time-passes: 5min
    then:
      - {runs: signer, on: [ash, elm], role: Unpromoted}
  - when:
      - cleaned-up: signer
    then:
      - {runs: signer, on: elm, role: Promoted}
