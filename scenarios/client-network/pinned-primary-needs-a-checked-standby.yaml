# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: pinned-primary-needs-a-checked-standby
about: Even a pinned primary leaves a member without the clients' network, once the checks of its standby pass.
cluster:
  nodes: [node1, node2]
  witnesses: []
  resources:
    - clone: db-clone
      options: {promotable: true}
      of: {primitive: db, agent: "ocf:pacemaker:Stateful", checks: {up: {tcp: "127.0.0.1:5432", interval: 1s, startup: 10min}}}
    - {primitive: address, agent: "ocf:heartbeat:IPaddr2", parameters: {ip: 192.0.2.10}}
    - {primitive: power, agent: "stonith:fence_apc", parameters: {ip: 192.0.2.211, pcmk_host_list: node1 node2}}
  constraints:
    - {colocate: address, with: db-clone, with-role: Promoted, score: INFINITY}
    - {locate: db-clone, role: Promoted, on: node1, score: INFINITY}
steps:
  - when:
      - agent-sets: {resource: db, operation: start, on: node1, name: master-db, value: 1001}
      - agent-sets: {resource: db, operation: start, on: node2, name: master-db, value: 1000}
      - check: {name: up, on: node2, fails: true}
      - time-passes: 10s
    then: [{runs: db-clone, on: node1, role: Promoted}]
  - when: [{network: {loses-clients: node1}}, {time-passes: 1min}]
    then: [{happens: nothing}]
  - when: [{check: {name: up, on: node2}}, {time-passes: 10min}]
    then: [{runs: db-clone, on: node2, role: Promoted}, {never: promote db on node1}]
