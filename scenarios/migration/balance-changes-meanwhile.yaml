# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: balance-changes-meanwhile
about: >
  Virtual machines without stickiness spread to a node that returns. One is disabled meanwhile, so that another
  distribution would now be chosen. The migrations that have begun are completed, and no machine restarts.
cluster:
  options: {fencing-enabled: false}
  defaults: {resource: {resource-stickiness: 0}}
  nodes: [a, b]
  resources:
    - {primitive: mail, agent: "ocf:pacemaker:Dummy", options: {allow-migrate: true}, operations: {monitor: 10s}}
    - {primitive: shop, agent: "ocf:pacemaker:Dummy", options: {allow-migrate: true}, operations: {monitor: 10s}}
    - {primitive: wiki, agent: "ocf:pacemaker:Dummy", options: {allow-migrate: true}, operations: {monitor: 10s}}
    - {primitive: chat, agent: "ocf:pacemaker:Dummy", options: {allow-migrate: true}, operations: {monitor: 10s}}
steps:
  - when:
      - standby: b
    then:
      - {runs: shop, on: a}
  - when:
      - unstandby: b
      - during:
          action: migrate shop
          event:
            - resource-options: {resource: chat, values: {target-role: Stopped}}
            - leader: changes
    then:
      - never: [start mail, start shop, start wiki]
      - stopped: chat
