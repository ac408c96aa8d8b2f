# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: haproxy-failover
about: >
  The address moves without fencing when its machine loses power, and stays there when the machine returns. It leaves a node
  whose HAProxy keeps failing.
cluster: cluster.yaml
steps:
  - then:
      - {runs: address, on: node1}
      - {runs: proxies, on: [node1, node2]}
      - {no-finding: pair-never-fails-over, from: configuration}
  - when:
      - loses-power: node1
    then:
      - {runs: address, on: node2}
      - never: stop haproxy on node2
  - when:
      - comes-up: node1
    then:
      - {runs: address, on: node2}
      - {runs: proxies, on: [node1, node2]}
  - when:
      - check: {name: up, on: node2, fails: true}
      - time-passes: 1min
    then:
      - {runs: address, on: node1}
