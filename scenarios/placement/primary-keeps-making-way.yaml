# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: primary-keeps-making-way
about: >
  A server has left its preferred node to a job that must be apart from two resources. A new plan during a restart of the job moves nothing.
cluster:
  nodes: [a, b]
  resources:
    - {primitive: power, agent: "stonith:fence_dummy"}
    - {primitive: ledger, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}}
    - {primitive: server, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}}
    - {primitive: job, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}}
  constraints:
    - {colocate: job, with: ledger, score: -INFINITY}
    - {colocate: job, with: server, score: -INFINITY}
    - {locate: ledger, on: b, score: INFINITY}
    - {locate: server, on: a, score: 20}
steps:
  - then:
      - {runs: job, on: a}
  - when:
      - {fails: {resource: job, operation: monitor, on: a, code: 7}}
      - {during: {action: stop job on a, event: {leader: changes}}}
    then:
      - {never: stop server}
      - {runs: job, on: a}
