# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: haproxy-preferred-proxy-hangs
about: The address returns to its preferred machine only when the check of the proxy passes there.
cluster: cluster.yaml
steps:
  - when: [{add-constraint: {locate: address, on: node1, score: 500}}, {time-passes: 10s}]
    then: [{runs: address, on: node1}]
  - when: [{check: {name: up, on: node1, fails: true}}, {time-passes: 10s}]
    then: [{runs: address, on: node2}, {never: start address on node1}]
  - when: [{check: {name: up, on: node1, fails: false}}, {time-passes: 10s}]
    then: [{runs: address, on: node1}]
