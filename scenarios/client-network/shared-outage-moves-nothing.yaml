# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: shared-outage-moves-nothing
about: A service moves only to a member that has kept the clients' network throughout.
cluster:
  nodes: [node1, node2]
  witnesses: []
  resources:
    - {primitive: web, agent: "systemd:web"}
    - {primitive: power, agent: "stonith:fence_apc", parameters: {ip: 192.0.2.211, pcmk_host_list: node1 node2}}
  constraints:
    - {locate: web, on: node1, score: 500}
steps:
  - then: [{runs: web, on: node1}]
  - step: the switch fails
    when: [{network: {loses-clients: [node1, node2]}}, {time-passes: 1min}]
    then: [{happens: nothing}]
  - step: the port of the idle member returns first
    when: [{network: {regains-clients: node2}}, {time-passes: 1min}]
    then: [{happens: nothing}]
  - step: the other port comes up, and fails again
    when: [{network: {regains-clients: node1}}, {time-passes: 1s}, {network: {loses-clients: node1}}, {time-passes: 1min}]
    then: [{happens: nothing}]
  - step: a later fault concerns only one member
    when: [{network: heals}, {time-passes: 1min}, {network: {loses-clients: node1}}]
    then: [{runs: web, on: node2}]
