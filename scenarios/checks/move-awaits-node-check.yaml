# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: move-awaits-node-check
about: A service returns to its preferred node only when the check of that node has passed.
cluster:
  options: {node-health-strategy: migrate-on-red}
  nodes: [node1, node2]
  witnesses: [arbiter]
  checks: {storage: {command: check-storage, interval: 5s}}
  resources:
    - {primitive: web, agent: "systemd:web"}
    - {primitive: power, agent: "stonith:fence_ipmilan"}
  constraints: [{locate: web, on: node1, score: 10}]
steps:
  - then: [{runs: web, on: node1}]
  - when: [{loses-power: node1}]
    then:
      - {runs: web, on: node2}
  - when: [{check: {name: storage, on: node1, fails: true}}, {comes-up: node1}, {time-passes: 20s}]
    then: [{never: stop web on node2}]
  - when: [{check: {name: storage, on: node1, fails: false}}, {time-passes: 10s}]
    then: [{runs: web, on: node1}]
