# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: failover-avoids-member-without-clients
about: After a power loss, a service passes over the member that it prefers, because that one has no clients.
cluster:
  nodes: [node1, node2, node3]
  resources:
    - {primitive: web, agent: "systemd:web"}
    - {primitive: power, agent: "stonith:fence_apc", parameters: {ip: 192.0.2.211, pcmk_host_list: node1 node2 node3}}
  constraints:
    - {locate: web, on: node1, score: 500}
    - {locate: web, on: node2, score: 400}
steps:
  - then: [{runs: web, on: node1}]
  - when: [{network: {loses-clients: node2}}]
    then: [{happens: nothing}]
  - when: [{loses-power: node1}]
    then: [{runs: web, on: node3}]
  - step: it still runs there rather than nowhere
    when: [{comes-up: node1}, {standby: node1}, {standby: node3}]
    then: [{runs: web, on: node2}]
