# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: signer-needs-a-follower
about: A signer stays without the clients' network while the other machine follows no chain. Its address does not take it along.
cluster:
  nodes: [node1, node2]
  witnesses: []
  resources:
    - {primitive: address, agent: "ocf:heartbeat:IPaddr2", parameters: {ip: 192.0.2.10}}
    - primitive: validator
      agent: systemd:validator
      options: {x-drover-handover-margin: 5s, priority: 10}
      checks: {block: {http: "http://127.0.0.1:9000/api/v3", block-time: icon, interval: 5s, advances-within: 30s}}
    - primitive: follower
      agent: systemd:follower
      checks: {block: {http: "http://127.0.0.1:9000/api/v3", block-time: icon, interval: 5s, advances-within: 30s}}
    - {primitive: power, agent: "stonith:fence_apc", parameters: {ip: 192.0.2.211, pcmk_host_list: node1 node2}}
  constraints:
    - {colocate: address, with: validator, score: INFINITY}
    - {colocate: follower, with: validator, score: -INFINITY, influence: false}
    - {locate: validator, on: node1, score: 500}
always:
  - never-signed-twice: validator
steps:
  - when: [{time-passes: 1min}]
    then: [{runs: validator, on: node1}]
  - when: [{resource-options: {resource: follower, values: {target-role: Stopped}}}]
    then: [{happens: stop follower on node2}]
  - when: [{network: {loses-clients: node1}}, {time-passes: 10min}]
    then: [{happens: nothing}]
  - when: [{resource-options: {resource: follower, values: {target-role: Started}}}, {time-passes: 1min}]
    then: [{runs: validator, on: node2}, {runs: address, on: node2}]
