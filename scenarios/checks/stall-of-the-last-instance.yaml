# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: stall-of-the-last-instance
about: >
  A value stops rising while the other node is down. Nothing else reports that value, so the check fails, and the service
  restarts. It is not left stopped when it reaches its migration threshold, because the value may depend on it.
cluster:
  nodes: [ash, elm]
  defaults: {resource: {migration-threshold: 2, resource-stickiness: 100}}
  resources:
    - primitive: signer
      agent: systemd:signer
      checks:
        height: {command: print-height, attribute: height, advances-within: 30s}
    - {primitive: pdu, agent: "stonith:fence_apc", parameters: {pcmk_host_list: "ash,elm"}}
steps:
  - when:
      - standby: elm
    then:
      - {runs: signer, on: ash}
  - when:
      - check: {name: height, value: "5000"}
      - time-passes: 10min
    then:
      - in-order: [stop signer on ash, start signer on ash]
      - {runs: signer, on: ash}
