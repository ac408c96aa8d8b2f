# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: haproxy-exits
about: >
  The address does not wait for the restart of a HAProxy that has exited. It moves to the one that runs, and stays there.
cluster: cluster.yaml
steps:
  - then:
      - {runs: address, on: node1}
  - when:
      - fails: {resource: haproxy, operation: monitor, on: node1, code: 7}
    then:
      - {runs: address, on: node2}
      - {runs: proxies, on: [node1, node2]}
      - never: stop haproxy on node2
