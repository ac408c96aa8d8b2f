# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: drbd-outdated-node-is-not-promoted
about: >
  Replication breaks, and DRBD's handler marks the secondary as outdated. It does not take over from a lost primary until it
  has been resynchronized.
cluster: cluster.yaml
always:
  - never-active-twice: files
steps:
  - when:
      - agent-sets: {resource: disk, operation: start, name: master-disk, value: 10000}
    then:
      - in-order: [promote disk on node1, start files on node1]
  - step: the primary calls fence-peer
    when:
      - node-attributes: {node: node2, values: {drbd-outdated-r0: "true"}}
    then:
      - never: [demote disk, stop disk, stop files]
  - when:
      - loses-power: node1
    then:
      - never: [promote disk, start files]
  - when:
      - comes-up: node1
    then:
      - {runs: files, on: node1}
  - step: after unfence-peer, the secondary can take over
    when:
      - node-attributes: {node: node2, values: {drbd-outdated-r0: ""}}
      - loses-power: node1
    then:
      - in-order: [fence node1, promote disk on node2, start files on node2]
