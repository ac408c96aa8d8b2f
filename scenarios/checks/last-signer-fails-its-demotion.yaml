# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: last-signer-fails-its-demotion
about: >
  The last signer hangs, so its check for progress and then its demotion fail. It reaches its migration threshold, but starts again
  once it has been stopped. A promotion that keeps failing leaves it stopped.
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
          height: {command: print-height, attribute: height, advances-within: 30s}
    - {primitive: pdu, agent: "stonith:fence_apc", parameters: {pcmk_host_list: "ash,elm"}}
steps:
  - when:
      - standby: elm
    then:
      - {runs: signer, on: ash, role: Promoted}
  - when:
      - hangs: {resource: signer, operation: demote}
      - check: {name: height, fails: true}
      - time-passes: 2min
    then:
      - in-order: [stop signer on ash, start signer on ash, promote signer on ash]
      - {runs: signer, on: ash, role: Promoted}
  - when:
      - fails: {resource: signer, operation: promote, times: always}
      - fails: {resource: signer, operation: demote, times: always}
      - time-passes: 2min
    then:
      - stopped: signer
