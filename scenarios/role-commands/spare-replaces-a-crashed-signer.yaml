# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: spare-replaces-a-crashed-signer
about: >
  The running spare is promoted while the crashed signer starts again. The preferred node gets the role back once, but not
  after it has crashed again, until its failures are cleaned up.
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
    - {primitive: address, agent: "ocf:heartbeat:IPaddr2", parameters: {ip: 192.0.2.10}}
    - {primitive: pdu, agent: "stonith:fence_apc", parameters: {pcmk_host_list: "ash,elm"}}
  constraints:
    - {locate: signers, on: ash, role: Promoted, score: 500}
    - {colocate: address, with: signers, with-role: Promoted, score: INFINITY}
    - {order: [promote signers, start address]}
steps:
  - then:
      - {runs: signer, on: ash, role: Promoted}
  - when:
      - dies: {resource: signer, on: ash}
      - time-passes: 1min
    then:
      - in-order: [stop signer on ash, promote signer on elm, demote signer on elm, promote signer on ash]
  - when:
      - dies: {resource: signer, on: ash}
      - time-passes: 5min
    then:
      - never: promote signer on ash
      - {runs: signer, on: elm, role: Promoted}
      - {runs: signer, on: ash, role: Unpromoted}
      - {because: signers, says: the promotion on ash is deferred by repeated failures}
  - when:
      - cleaned-up: signer
    then:
      - {runs: signer, on: ash, role: Promoted}
  - step: the start after a crash takes its whole timeout
    when:
      - hangs: {resource: signer, operation: start, on: ash}
      - dies: {resource: signer, on: ash}
      - time-passes: 1min
    then:
      - {happens: promote signer on elm, within: 20s}
      - {happens: start address on elm, within: 20s}
