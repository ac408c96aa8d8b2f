# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: node-check-empties-a-node
about: >
  A check of a node sets a health attribute. It keeps running on the unhealthy node, so that the node can recover.
cluster:
  options: {node-health-strategy: migrate-on-red}
  nodes: [ash, elm]
  checks:
    disk: {command: "test -w /srv", startup: 0}
  resources:
    - {primitive: web, agent: "systemd:nginx", operations: {monitor: 10s}}
    - {primitive: pdu, agent: "stonith:fence_apc", parameters: {pcmk_host_list: "ash,elm"}}
  constraints:
    - {locate: web, on: ash, score: 10}
steps:
  - then:
      - {runs: web, on: ash}
  - when:
      - check: {name: disk, on: ash, fails: true}
      - time-passes: 30s
    then:
      - {runs: web, on: elm}
  - when:
      - check: {name: disk}
      - time-passes: 30s
    then:
      - {runs: web, on: ash}
