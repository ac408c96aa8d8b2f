# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: slow-signer-gives-way
about: A signer that falls behind loses its role. As a spare, it keeps running so that it can catch up.
cluster:
  nodes: [ash, elm]
  resources:
    - clone: signers
      options: {promotable: true}
      of:
        primitive: signer
        agent: systemd:signer
        roles: {promote: identity on, demote: identity off, query: identity role}
        checks:
          height: {http: "http://127.0.0.1:8545", attribute: height, advances-within: 30s, max-behind: 50}
    - {primitive: pdu, agent: "stonith:fence_apc", parameters: {pcmk_host_list: "ash,elm"}}
steps:
  - then:
      - {runs: signer, on: ash, role: Promoted}
  - when:
      - check: {name: height, on: ash, value: 700, rises-per-minute: 10}
      - check: {name: height, on: elm, value: 700, rises-per-minute: 60}
      - time-passes: 3min
    then:
      - {runs: signer, on: elm, role: Promoted}
  - when:
      - time-passes: 3min
    then:
      - never: stop signer on ash
      - {runs: signer, on: elm, role: Promoted}
