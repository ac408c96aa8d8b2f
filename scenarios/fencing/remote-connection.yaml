# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: remote-connection
about: >
  The connection to a remote node is migrated live unless its options say otherwise. It requires only quorum, and does
  not depend on any other state of the members.
cluster:
  nodes: [a, b, c]
  resources:
    - {primitive: far, agent: "ocf:pacemaker:remote"}
    - {primitive: fencer, agent: "stonith:fence_dummy"}
  constraints:
    - {locate: far, on: a, score: 20}
    - {locate: fencer, on: b, score: 20}
remote-nodes: connections
steps:
  - then:
      - {runs: far, on: a}
  - when:
      - standby: a
    then:
      - happens: migrate far on b
      - {node: a, is: standby}
