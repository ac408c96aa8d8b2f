# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: primary-needs-an-eligible-standby
about: A primary without the clients' network hands its role only to an eligible standby, and does not get it back.
cluster:
  nodes: [node1, node2]
  witnesses: []
  resources:
    - clone: db-clone
      options: {promotable: true}
      of: {primitive: db, agent: "ocf:pacemaker:Stateful"}
    - {primitive: address, agent: "ocf:heartbeat:IPaddr2", parameters: {ip: 192.0.2.10}}
    - {primitive: power, agent: "stonith:fence_apc", parameters: {ip: 192.0.2.211, pcmk_host_list: node1 node2}}
  constraints:
    - {colocate: address, with: db-clone, with-role: Promoted, score: INFINITY}
    - {locate: db-clone, role: Promoted, on: node1, score: 500}
steps:
  - when:
      - agent-sets: {resource: db, operation: start, on: node1, name: master-db, value: 1001}
      - agent-sets: {resource: db, operation: start, on: node2, name: master-db, value: 1000}
    then: [{runs: db-clone, on: node1, role: Promoted}]
  - when:
      - node-attributes: {node: node2, values: {ineligible-db: "true"}}
      - network: {loses-clients: node1}
      - time-passes: 1min
    then: [{happens: nothing}]
  - when: [{node-attributes: {node: node2, values: {ineligible-db: null}}}]
    then:
      - in-order: [demote db on node1, promote db on node2]
      - {runs: address, on: node2}
      - never: stop db
  - when: [{network: heals}, {time-passes: 1h}]
    then: [{happens: nothing}]
