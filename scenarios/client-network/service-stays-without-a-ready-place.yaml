# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: service-stays-without-a-ready-place
about: Without the clients' network, a service stays for as long as a move would stop it or another one.
cluster:
  nodes: [node1, node2]
  witnesses: []
  resources:
    - {primitive: banned, agent: "systemd:banned"}
    - {primitive: left, agent: "systemd:left"}
    - {primitive: right, agent: "systemd:right"}
    - {primitive: examined, agent: "systemd:examined"}
    - {primitive: address, agent: "ocf:heartbeat:IPaddr2", parameters: {ip: 192.0.2.10}}
    - {primitive: repaired, agent: "systemd:repaired", options: {critical: false}}
    - {primitive: power, agent: "stonith:fence_apc", parameters: {ip: 192.0.2.211, pcmk_host_list: node1 node2}}
  constraints:
    - {locate: banned, on: node2, score: -INFINITY}
    - {locate: left, on: node1, score: 500}
    - {locate: examined, on: node1, score: 500}
    - {locate: address, on: node1, score: 500}
    - {colocate: right, with: left, score: -INFINITY}
    - {colocate: repaired, with: address, score: INFINITY}
steps:
  - then: [{runs: left, on: node1}, {runs: right, on: node2}]
  - when:
      - resource-options: {resource: repaired, values: {is-managed: false}}
      - examination: {resource: examined, on: node2, reason: the unit is missing}
      - network: {loses-clients: node1}
      - time-passes: 10min
    then: [{happens: nothing}]
  - when: [{resource-options: {resource: repaired, values: {is-managed: true}}}]
    then: [{runs: address, on: node2}, {runs: repaired, on: node2}, {runs: left, on: node1}, {runs: examined, on: node1}]
