# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: connected-guest-moves-live
about: >
  The connection of a guest node whose daemon reports to the leader migrates with its machine. If it were stopped
  meanwhile, any event would lead to a plan that takes the node for lost.
cluster: connected-guest-moves-live.xml
remote-nodes: connections
steps:
  - then:
      - in-order: [migrate machine, migrate vm]
      - never: stop web
