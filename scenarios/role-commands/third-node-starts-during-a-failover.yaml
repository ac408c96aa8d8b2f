# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: third-node-starts-during-a-failover
about: >
  The signer's machine is lost while a third node is still starting its instance. The spare waits only for the fencing.
cluster:
  nodes: [ash, elm, oak]
  resources:
    - clone: signers
      options: {promotable: true}
      of:
        primitive: signer
        agent: systemd:signer
        roles: {promote: identity on, demote: identity off, query: identity role}
        operations: {start: {timeout: 10min}}
    - {primitive: pdu, agent: "stonith:fence_apc", parameters: {pcmk_host_list: "ash,elm,oak"}}
  constraints:
    - {locate: signers, on: ash, role: Promoted, score: 500}
    - {locate: signers, on: oak, role: Promoted, score: 100}
steps:
  - when:
      - standby: oak
    then:
      - {runs: signer, on: ash, role: Promoted}
  - when:
      - hangs: {resource: signer, operation: start, on: oak}
      - during: {action: start signer on oak, event: {loses-power: ash}}
      - unstandby: oak
    then:
      - in-order: [fence ash, promote signer on elm]
      - {happens: promote signer on elm, within: 5s, after: fence ash}
