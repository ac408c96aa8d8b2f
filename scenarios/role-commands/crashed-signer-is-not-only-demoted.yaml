# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: crashed-signer-is-not-only-demoted
about: A demotion cannot recover a signer that has exited, so it is restarted in spite of on-fail demote.
cluster:
  nodes: [ash, elm]
  resources:
    - clone: signers
      options: {promotable: true}
      of:
        primitive: signer
        agent: systemd:signer
        roles: {promote: identity on, demote: identity off, query: identity role}
        operations:
          - {operation: monitor, interval: 10s, role: Promoted, on-fail: demote}
          - {operation: monitor, interval: 11s, role: Unpromoted}
    - {primitive: pdu, agent: "stonith:fence_apc", parameters: {pcmk_host_list: "ash,elm"}}
  constraints:
    - {locate: signers, on: ash, role: Promoted, score: 500}
steps:
  - then:
      - {runs: signer, on: ash, role: Promoted}
  - when:
      - dies: {resource: signer, on: ash}
      - time-passes: 1min
    then:
      - in-order: [stop signer on ash, start signer on ash]
