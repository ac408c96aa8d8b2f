# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: signer-waits-for-its-successor
about: >
  The preferred node returns, and its start hangs. The signer keeps its role until that instance runs.
cluster:
  nodes: [ash, elm]
  resources:
    - clone: signers
      options: {promotable: true}
      of:
        primitive: signer
        agent: systemd:signer
        roles: {promote: identity on, demote: identity off, query: identity role}
        operations: {start: {timeout: 10min}}
    - {primitive: pdu, agent: "stonith:fence_apc", parameters: {pcmk_host_list: "ash,elm"}}
  constraints:
    - {locate: signers, on: ash, role: Promoted, score: 500}
steps:
  - when:
      - loses-power: ash
    then:
      - {runs: signer, on: elm, role: Promoted}
  - when:
      - hangs: {resource: signer, operation: start, on: ash}
      - comes-up: ash
    then:
      - never: demote signer on elm
  - when:
      - cleaned-up: signer
    then:
      - in-order: [start signer on ash, demote signer on elm, promote signer on ash]
