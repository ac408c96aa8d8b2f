# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: haproxy-pulled-cable
about: A member that contacts no reach address takes nothing over, and the member that has taken over keeps the address.
cluster: cluster.yaml
steps:
  - then: [{runs: address, on: node1}]
  - when: [{network: {splits: [[node1], [node2]], without-reach: node2}}]
    then: [{never: start address on node2}]
  - when: [{network: heals}]
    then: [{runs: address, on: node1}, {never: start address on node2}]
  - when: [{network: {splits: [[node1], [node2]], without-reach: node1}}]
    then: [{happens: start address on node2}]
  - when: [{network: heals}]
    then: [{runs: address, on: node2}]
