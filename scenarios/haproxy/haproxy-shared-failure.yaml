# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: haproxy-shared-failure
about: >
  While the check fails on both machines, HAProxy keeps restarting, and the address stays where it is. The address moves once the
  other HAProxy passes its check again.
cluster: cluster.yaml
steps:
  - then:
      - {runs: address, on: node1}
  - when:
      - check: {name: up, on: node2, fails: true}
      - time-passes: 5s
    then:
      - never: stop address on node1
  - when:
      - check: {name: up, on: node1, fails: true}
      - time-passes: 1min
    then:
      - {runs: proxies, on: [node1, node2]}
      - never: stop address on node1
  - when:
      - check: {name: up, on: node2}
      - time-passes: 30s
    then:
      - {runs: address, on: node2}
