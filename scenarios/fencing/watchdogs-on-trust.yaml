# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: watchdogs-on-trust
about: >
  With have-watchdog the cluster starts resources without any fencing device, though no node reports a watchdog. A lost
  node must be fenced. Because its watchdog is unknown, none of its resources starts elsewhere.
cluster:
  options: {have-watchdog: true}
  nodes: [a, b, c]
  resources:
    - {primitive: web, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}}
  constraints:
    - {locate: web, on: a, score: 10}
steps:
  - then:
      - {runs: web, on: a}
  - when:
      - loses-power: a
    then:
      - {node: a, is: unclean}
      - {rules-about: a, mention: has a fencing device or a watchdog}
      - stopped: web
