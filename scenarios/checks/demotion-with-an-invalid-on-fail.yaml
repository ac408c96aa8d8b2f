# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: demotion-with-an-invalid-on-fail
about: >
  A default gives the demotion an `on-fail` that it cannot have. If the demotion fails, the promoted monitor's option applies
  instead, so the instance is stopped before another one is promoted.
cluster:
  nodes: [ash, elm]
  defaults:
    operation: {on-fail: demote}
  resources:
    - clone: signers
      options: {promotable: true}
      of:
        primitive: signer
        agent: systemd:signer
        roles: {promote: identity on, demote: identity off, query: identity role}
        operations:
          - {operation: monitor, interval: 10s, role: Promoted, on-fail: restart}
    - {primitive: pdu, agent: "stonith:fence_apc", parameters: {pcmk_host_list: "ash,elm"}}
steps:
  - then:
      - {runs: signer, on: ash, role: Promoted}
  - when:
      - fails: {resource: signer, operation: demote, times: always}
      - add-constraint: {locate: signers, on: elm, role: Promoted, score: INFINITY}
    then:
      - in-order: [stop signer on ash, promote signer on elm]
