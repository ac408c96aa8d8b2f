# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: restarted-signer-keeps-its-role-during-a-halt
about: After a restart, the check fails at first, and cannot pass during the halt. The spare could not take over, so the role stays.
cluster: cluster.yaml
always:
  - never-signed-twice: validator
steps:
  - when:
      - time-passes: 30s
    then:
      - {runs: validator, role: Promoted, on: pcmk1}
  - step: the signer crashes, and answers late after its restart
    when:
      - chain: halts
      - dies: {resource: validator, on: pcmk1}
      - check: {name: block, on: pcmk1, fails: true}
      - time-passes: 40s
      - check: {name: block, on: pcmk1, value: "2026-01-01T00:00:30Z"}
      - time-passes: 1min
    then:
      - {runs: validator, role: Promoted, on: pcmk1}
  - when:
      - time-passes: 3min
    then:
      - {runs: validator, role: Promoted, on: pcmk1}
      - never: demote validator
