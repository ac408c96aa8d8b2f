# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: failed-move-is-repeated-later
about: A service that cannot start on the other member returns, and tries again only after five minutes.
cluster:
  nodes: [node1, node2]
  witnesses: []
  resources:
    - {primitive: web, agent: "systemd:web", options: {failure-timeout: 30s}}
    - {primitive: power, agent: "stonith:fence_apc", parameters: {ip: 192.0.2.211, pcmk_host_list: node1 node2}}
  constraints:
    - {locate: web, on: node1, score: 500}
steps:
  - then: [{runs: web, on: node1}]
  - when:
      - fails: {resource: web, operation: start, on: node2, times: 1}
      - network: {loses-clients: node1}
    then: [{happens: start web on node1}]
  - when: [{time-passes: 4min}]
    then: [{never: stop web}]
  - when: [{time-passes: 2min}]
    then: [{runs: web, on: node2}]
