# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: two-disks-keep-their-destination
about: >
  A file system moves with its two disks, which prefer different nodes. The leader changes during the demotion, and the new one
  completes the same move.
cluster:
  nodes:
    n1: {attributes: {master-data: 10000, master-logs: 10000}}
    n2: {attributes: {master-data: 10000, master-logs: 10000}}
    n3: {attributes: {master-data: 10000, master-logs: 10000}}
  resources:
    - {primitive: power, agent: "stonith:fence_dummy"}
    - {primitive: fs, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}, options: {resource-stickiness: INFINITY}}
    - clone: data-clone
      options: {promotable: true, resource-stickiness: 0}
      of: {primitive: data, agent: "ocf:pacemaker:Stateful", operations: {monitor: 10s}}
    - clone: logs-clone
      options: {promotable: true, resource-stickiness: INFINITY}
      of: {primitive: logs, agent: "ocf:pacemaker:Stateful", operations: {monitor: 10s}}
  constraints:
    - {locate: data-clone, role: Promoted, on: n3, score: 50}
    - {locate: logs-clone, role: Promoted, on: n1, score: 200}
    - {colocate: fs, with: data-clone, with-role: Promoted, score: INFINITY}
    - {colocate: fs, with: logs-clone, with-role: Promoted, score: INFINITY}
    - {order: [promote data-clone, start fs]}
    - {order: [promote logs-clone, start fs]}
steps:
  - then:
      - {runs: fs, on: n1}
  - when:
      - {during: {action: demote logs on n1, event: {leader: changes}}}
      - {add-constraint: {locate: fs, on: n1, score: -INFINITY}}
    then:
      - {runs: fs, on: n2}
      - {runs: [data-clone, logs-clone], on: n2, role: Promoted}
