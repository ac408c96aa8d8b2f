# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: failed-demotion-is-never-ignored
about: >
  After a failed demotion the service is stopped before the other node is promoted, even with on-fail ignore. If the stop fails too,
  the node is fenced first.
cluster:
  nodes: [ash, elm]
  resources:
    - clone: signers
      options: {promotable: true}
      of:
        primitive: signer
        agent: systemd:signer
        roles: {promote: identity on, demote: identity off, query: identity role}
        operations: {demote: {on-fail: ignore}}
    - {primitive: pdu, agent: "stonith:fence_apc", parameters: {pcmk_host_list: "ash,elm"}}
  constraints:
    - {locate: signers, on: ash, role: Promoted, score: 10}
steps:
  - then:
      - {runs: signer, on: ash, role: Promoted}
  - when:
      - fails: {resource: signer, operation: demote, on: ash}
      - add-constraint: {locate: signers, on: elm, role: Promoted, score: 1000}
    then:
      - in-order: [stop signer on ash, promote signer on elm]
  - when:
      - hangs: {resource: signer, operation: demote, on: elm}
      - fails: {resource: signer, operation: stop, on: elm}
      - standby: elm
    then:
      - in-order: [fence elm, promote signer on ash]
