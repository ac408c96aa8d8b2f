# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: primary-waits-for-its-successor
about: >
  The preferred node returns, and the start of its instance hangs. Both instances have the same promotion score, so the
  primary keeps its role instead of being demoted for a successor that does not run.
cluster:
  nodes:
    ash: {attributes: {master-db: 10}}
    elm: {attributes: {master-db: 10}}
  resources:
    - clone: dbs
      options: {promotable: true}
      of: {primitive: db, agent: "ocf:pacemaker:Stateful", operations: {start: {timeout: 5min}}}
    - {primitive: pdu, agent: "stonith:fence_apc", parameters: {pcmk_host_list: "ash,elm"}}
  constraints:
    - {locate: dbs, on: ash, role: Promoted, score: 50}
steps:
  - then:
      - {runs: db, on: ash, role: Promoted}
  - when:
      - standby: ash
    then:
      - {runs: db, on: elm, role: Promoted}
  - when:
      - hangs: {resource: db, operation: start, on: ash}
      - unstandby: ash
    then:
      - never: demote db on elm
      - {runs: db, on: elm, role: Promoted}
