# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: second-signer-is-never-ignored
about: A backup that turns out to be promoted is stopped, even with on-fail ignore.
cluster:
  nodes: [ash, elm]
  resources:
    - clone: signers
      options: {promotable: true}
      of:
        primitive: signer
        agent: systemd:signer
        roles: {promote: identity on, demote: identity off, query: identity role}
        operations: {monitor: {interval: 15s, on-fail: ignore}}
    - {primitive: pdu, agent: "stonith:fence_apc", parameters: {pcmk_host_list: "ash,elm"}}
  constraints:
    - {locate: signers, on: ash, role: Promoted, score: 10}
steps:
  - then:
      - {runs: signer, on: ash, role: Promoted}
  - when:
      - fails: {resource: signer, operation: monitor, on: elm, code: 8}
    then:
      - happens: stop signer on elm
      - {runs: signer, on: ash, role: Promoted}
