# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: primary-out-of-reach
about: >
  The promoted instance is on a node that cannot be fenced without quorum. No other instance is promoted, although the
  clone requires nothing.
cluster:
  nodes: [a, b, c]
  resources:
    - {primitive: fencer, agent: "stonith:fence_dummy"}
    - {clone: dbs, options: {promotable: true, requires: nothing}, of: {primitive: db, agent: "ocf:pacemaker:Stateful"}}
quorum: given
steps:
  - when:
      - reports: {node: a, name: master-db, value: 10}
      - reports: {node: b, name: master-db, value: 5}
    then:
      - {runs: dbs, on: a, role: Promoted}
  - when:
      - quorum: lost
      - stops-answering: a
    then:
      - never: [fence a, promote db]
