# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: haproxy-exits-after-move
about: >
  An operator has moved the address to node2. It leaves while the HAProxy there is restarted, and then returns.
  If it is banned from the other node, it stays, even if only the move allows it on node2.
cluster: cluster.yaml
steps:
  - when:
      - add-constraint: {locate: address, on: node2, score: INFINITY}
    then:
      - {runs: address, on: node2}
  - when:
      - fails: {resource: haproxy, operation: monitor, on: node2, code: 7}
    then:
      - in-order: [start address on node1, start address on node2]
      - {runs: address, on: node2}
      - {runs: proxies, on: [node1, node2]}
  - when:
      - add-constraint: {locate: address, on: node1, score: -INFINITY}
      - fails: {resource: haproxy, operation: monitor, on: node2, code: 7}
    then:
      - never: stop address on node2
  - when:
      - cleaned-up: haproxy
      - add-constraint: {locate: proxies, on: node1, score: 0}
      - add-constraint: {locate: proxies, on: node2, score: 0}
      - cluster-options: {symmetric-cluster: false}
    then:
      - {runs: proxies, on: [node1, node2]}
  - when:
      - fails: {resource: haproxy, operation: monitor, on: node2, code: 7}
    then:
      - never: stop address on node2
