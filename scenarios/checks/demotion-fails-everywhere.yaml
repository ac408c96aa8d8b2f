# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: demotion-fails-everywhere
about: >
  A check fails on every node, and so does each demotion that follows. The instances are stopped, and start again despite their
  migration threshold. If their promotions fail too, they stay stopped instead of restarting without a pause.
cluster:
  nodes: [ash, elm]
  resources:
    - clone: signers
      options: {promotable: true}
      of:
        primitive: signer
        agent: systemd:signer
        options: {migration-threshold: 1}
        roles: {promote: identity on, demote: identity off, query: identity role}
        checks:
          up: {http: "http://127.0.0.1/health"}
    - {primitive: pdu, agent: "stonith:fence_apc", parameters: {pcmk_host_list: "ash,elm"}}
steps:
  - then:
      - {runs: signer, on: ash, role: Promoted}
  - when:
      - fails: {resource: signer, operation: demote, times: always}
      - check: {name: up, fails: true}
      - time-passes: 3min
    then:
      - in-order: [stop signer on ash, start signer on ash]
      - {runs: signer, on: [ash, elm]}
  - when:
      - fails: {resource: signer, operation: promote, times: always}
      - time-passes: 5min
    then:
      - stopped: signer
