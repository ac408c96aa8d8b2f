# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: haproxy-split
about: >
  During a split, both members have the address. Afterwards the second copy stops, and the first one is left alone.
cluster: cluster.yaml
steps:
  - then:
      - {runs: address, on: node1}
  - when:
      - network: {splits: [[node1], [node2]]}
    then:
      - {runs: address, on: [node1, node2]}
  - when:
      - network: heals
    then:
      - {runs: address, on: node1}
      - never: stop address on node1
      - never: stop haproxy
  - step: the same with the address on the other member
    when:
      - standby: node1
    then:
      - {runs: address, on: node2}
  - when:
      - unstandby: node1
    then:
      - {runs: address, on: node2}
  - when:
      - network: {splits: [[node1], [node2]]}
    then:
      - {runs: address, on: [node1, node2]}
  - when:
      - network: heals
    then:
      - {runs: address, on: node2}
      - never: stop address on node2
  - step: one service without the mark keeps the whole pair from taking over
    when:
      - resource-options: {resource: haproxy, values: {x-drover-safe-to-run-twice: false}}
    then:
      - {runs: address, on: node2}
  - when:
      - loses-power: node2
      - time-passes: 5min
    then:
      - stopped: address
      - {finding: pair-never-fails-over}
