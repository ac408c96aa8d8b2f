# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: evicted-machine-stays-the-same
about: >
  The machines of a lost node displace one of a lower priority. A new leader completes that plan, and chooses no other victim.
quorum: given
cluster:
  options: {placement-strategy: utilization, symmetric-cluster: true}
  defaults: {resource: {migration-threshold: 3}}
  nodes:
    n1: {attributes: {master-c-db: 1001}, utilization: {cpu: 6}}
    n2: {attributes: {master-c-db: 1000}, utilization: {cpu: 6}}
    n3: {utilization: {cpu: 6}}
    n4: {attributes: {master-c-db: 1001}, utilization: {cpu: 6}}
  resources:
    - {primitive: fence, agent: "stonith:fence_dummy"}
    - {primitive: a-vm1, options: {resource-stickiness: 0, critical: false, allow-migrate: true}, utilization: {cpu: 3}, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}}
    - {primitive: a-vm2, options: {resource-stickiness: 0, priority: 5, critical: false, allow-migrate: true}, utilization: {cpu: 4}, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}}
    - {primitive: a-vm3, options: {resource-stickiness: 0, priority: 10, allow-migrate: true}, utilization: {cpu: 2}, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}}
    - {primitive: a-vm4, options: {resource-stickiness: 0, allow-migrate: true}, utilization: {cpu: 4}, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}}
    - {primitive: a-vm5, options: {resource-stickiness: 0, priority: 5, allow-migrate: true}, utilization: {cpu: 3}, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}}
    - {primitive: a-vm6, options: {resource-stickiness: 0, allow-migrate: true}, utilization: {cpu: 3}, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}}
    - {primitive: a-vm7, options: {resource-stickiness: 0, priority: 10, allow-migrate: true}, utilization: {cpu: 2}, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}}
    - clone: b-bucket-clone
      options: {resource-stickiness: 0, clone-max: 2, interleave: true, globally-unique: true, clone-node-max: 2}
      of: {primitive: b-bucket, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}}
    - clone: c-db-clone
      options: {resource-stickiness: 0, priority: 10, clone-max: 2, interleave: true, promotable: true}
      of: {primitive: c-db, agent: "ocf:pacemaker:Stateful", operations: [{operation: monitor, interval: 10s, role: Unpromoted}, {operation: monitor, interval: 9s, role: Promoted}]}
    - {primitive: c-writer, options: {resource-stickiness: 0}, utilization: {cpu: 1}, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}}
    - {primitive: c-reader, options: {resource-stickiness: 0}, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}}
  constraints:
    - {locate: a-vm2, on: n1, score: INFINITY, id: a-vm2-any-prefers-n1-INFINITY}
    - {colocate: c-writer, with: c-db-clone, with-role: Promoted, score: INFINITY}
    - {colocate: c-reader, with: c-db-clone, with-role: Unpromoted, score: INFINITY}
    - {order: [promote c-db-clone, start c-writer]}
steps:
  - then:
      - {runs: [a-vm6, a-vm7], on: n2}
      - {runs: [a-vm4, c-writer], on: n4}
  - when:
      - {during: {action: start fence on n3, event: {leader: changes}}}
      - {loses-power: n2}
    then:
      - {runs: [a-vm6, a-vm7, c-writer], on: n4}
      - {stopped: a-vm4}
      - {never: stop c-writer}
