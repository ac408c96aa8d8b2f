# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: role-waits-for-passing-checks
about: >
  The preferred node returns, but its check does not pass. It gets the role only when it does. A pass from before a restart
  does not count.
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
        checks:
          healthy: {http: "http://127.0.0.1:8899/health", startup: 20min}
    - {primitive: pdu, agent: "stonith:fence_apc", parameters: {pcmk_host_list: "ash,elm"}}
  constraints:
    - {locate: signers, on: ash, role: Promoted, score: 500}
steps:
  - when:
      - loses-power: ash
    then:
      - {runs: signer, on: elm, role: Promoted}
  - when:
      - check: {name: healthy, on: ash, fails: true}
      - comes-up: ash
      - time-passes: 5min
    then:
      - never: demote signer on elm
      - {because: signers, says: the promotion on ash is deferred by checks that have not passed}
  - when:
      - check: {name: healthy, on: ash}
      - time-passes: 1min
    then:
      - {runs: signer, on: ash, role: Promoted}
  - when:
      - standby: ash
    then:
      - {runs: signer, on: elm, role: Promoted}
  - when:
      - check: {name: healthy, on: ash, fails: true}
      - unstandby: ash
    then:
      - never: demote signer on elm
  - step: without a passing instance, the one that is left is promoted
    when:
      - loses-power: elm
    then:
      - {runs: signer, on: ash, role: Promoted}
  - step: it gives way as soon as another one passes
    when:
      - time-passes: 1min
      - comes-up: elm
    then:
      - {runs: signer, on: elm, role: Promoted}
