# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: haproxy-late-interface
about: The address cannot start on either machine for a while. It is tried again after 10 s, 20 s and 40 s.
cluster: cluster.yaml
steps:
  - when: [{fails: {resource: address, operation: start, times: always}}]
    then: [{stopped: address}]
  - when: [{time-passes: 45s}]
    then: [{stopped: address}]
  - step: The third pause is longer than the first two
    when: [{repaired: address}, {time-passes: 22s}]
    then: [{stopped: address}]
  - when: [{time-passes: 20s}]
    then: [{runs: address, on: node1}]
