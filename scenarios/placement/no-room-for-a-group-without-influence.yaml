# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: no-room-for-a-group-without-influence
about: >
  A group must stay apart from the signer, and has no influence on it. The signer does not make room for its later members either.
cluster:
  options: {placement-strategy: utilization}
  defaults: {resource: {resource-stickiness: 100}}
  nodes: {a: {utilization: {cpu: 4}}, b: {utilization: {cpu: 2}}}
  resources:
    - {primitive: power, agent: "stonith:fence_dummy"}
    - {primitive: signer, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}, utilization: {cpu: 2}}
    - group: citizen
      members:
        - {primitive: address, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}, utilization: {cpu: 2}}
        - {primitive: follower, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}, utilization: {cpu: 2}, options: {target-role: Stopped}}
  constraints:
    - {locate: signer, on: a, score: 10}
    - {colocate: citizen, with: signer, score: -INFINITY, influence: false}
steps:
  - then:
      - {runs: signer, on: a}
      - {runs: address, on: b}
  - when:
      - resource-options: {resource: follower, values: {target-role: }}
    then:
      - {never: stop signer}
      - {runs: address, on: b}
      - {stopped: follower}
