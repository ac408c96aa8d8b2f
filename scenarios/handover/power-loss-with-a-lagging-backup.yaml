# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: power-loss-with-a-lagging-backup
about: The citizen keeps running until it has a block that is newer than the fencing.
cluster: cluster.yaml
always:
  - never-signed-twice: peer
  - never-together: [Peer, citizen]
steps:
  - step: even the first start waits for a block of the citizen
    when:
      - time-passes: 20s
    then:
      - in-order: [start citizen on node1, stop citizen on node1, start peer on node1]
      - {runs: citizen, on: node2}
  - step: the backup falls behind
    when:
      - lags: {node: node2, by: 10s}
      - time-passes: 20s
    then:
      - happens: nothing
  - step: the active machine fails
    when:
      - loses-power: node1
      - time-passes: 1min
    then:
      - {happens: stop citizen on node2, at-least: 15s, within: 20s, after: fence node1}
      - {runs: Peer, on: node2}
