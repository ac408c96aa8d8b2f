# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: haproxy-boots-alone
about: >
  A machine that boots alone takes the address once it has a network. If the other one has continued meanwhile, that one keeps it.
cluster: cluster.yaml
steps:
  - then: [{runs: address, on: node1}]
  - step: only one machine returns after an outage
    when: [{loses-power: node2}, {loses-power: node1}, {comes-up: node2}]
    then: [{runs: address, on: node2}]
  - when: [{comes-up: node1}]
    then: [{runs: address, on: node2}, {never: stop address}]
  - step: a machine boots with its cable pulled
    when:
      - loses-power: node1
      - network: {splits: [[node1], [node2]], without-reach: node1}
      - comes-up: node1
    then: [{never: start address on node1}]
  - step: it reaches its network, but not the other machine
    when: [{network: {splits: [[node1], [node2]]}}]
    then: [{runs: address, on: [node1, node2]}]
  - when: [{network: heals}]
    then: [{runs: address, on: node2}, {never: stop address on node2}]
