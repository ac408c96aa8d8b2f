# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: failover
about: >
  The machine with the validator loses power. The other one fences it, waits for a new block, and replaces its follower with the
  validator. The first machine returns as the follower.
cluster: cluster.yaml
always:
  - never-signed-twice: validator
  - never-together: [validator, follower]
steps:
  - step: both services start
    then:
      - {runs: validator, on: node1}
      - {runs: follower, on: node2}
  - when:
      - loses-power: node1
    then:
      - in-order: [fence node1, stop follower on node2, start validator on node2]
  - when:
      - comes-up: node1
    then:
      - {runs: validator, on: node2}
      - {runs: follower, on: node1}
