# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: companions-move-nothing
about: A service that keeps dying beside a primary, or behind a signer in its group, is restarted where it is.
cluster:
  nodes: {a: {attributes: {master-db: 10}}, b: {attributes: {master-db: 10}}}
  witnesses: [w]
  resources:
    - {clone: database, options: {promotable: true}, of: {primitive: db, agent: "ocf:pacemaker:Stateful"}}
    - {primitive: pool, agent: "systemd:pgbouncer"}
    - {primitive: statistics, agent: "systemd:pgbouncer-exporter"}
    - group: validator
      members:
        - {primitive: signer, agent: "systemd:validator", options: {x-drover-other-signer-exit-codes: "78"}}
        - {primitive: exporter, agent: "systemd:validator-exporter"}
    - {primitive: power, agent: "stonith:fence_apc", parameters: {pcmk_host_list: "a,b"}}
  constraints:
    - {colocate: pool, with: database, with-role: Promoted, score: INFINITY}
    - {colocate: statistics, with: pool, score: INFINITY}
    - {locate: validator, on: a, score: 1}
steps:
  - then:
      - {runs: pool, on: a}
      - {runs: signer, on: a}
  - when:
      - dies: statistics
      - dies: exporter
      - time-passes: 20s
      - dies: statistics
      - dies: exporter
      - time-passes: 20s
      - dies: statistics
      - dies: exporter
      - time-passes: 20s
    then:
      - {runs: pool, on: a}
      - {runs: statistics, on: a}
      - {runs: signer, on: a}
      - {runs: exporter, on: a}
