# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: watchdog-after-reboot
about: A node reports its watchdog again after each boot, also after the whole cluster was off.
cluster:
  options: {fencing-watchdog-timeout: -1}
  nodes: {node1: {watchdog: 10s}, node2: {watchdog: 10s}, node3: {watchdog: 10s}}
  resources: [{primitive: db, agent: "systemd:db"}]
  constraints: [{locate: db, on: node1, score: 10}]
steps:
  - then: [{runs: db, on: node1}]
  - when: [{loses-power: [node1, node2, node3]}]
    then:
      - {stopped: db}
  - when: [{comes-up: [node1, node2, node3]}]
    then: [{runs: db, on: node1}]
  - when: [{loses-power: node1}]
    then: [{runs: db, on: node2}]
