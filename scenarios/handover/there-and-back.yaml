# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: there-and-back
about: Each move waits, also the one back to the former node, and also under a new leader.
cluster: cluster.yaml
always:
  - never-signed-twice: peer
  - never-together: [Peer, citizen]
steps:
  - step: the peer starts
    when:
      - time-passes: 20s
    then:
      - {runs: Peer, on: node1}
      - {runs: citizen, on: node2}
  - step: a finite preference is not worth a wait
    when:
      - add-constraint: {locate: Peer, on: node2, score: 5000}
    then:
      - happens: nothing
  - step: there
    when:
      - standby: node1
      - time-passes: 3s
      - leader: changes
      - time-passes: 20s
    then:
      - {happens: stop citizen on node2, at-least: 5s, within: 11s, after: stop peer}
      - {runs: Peer, on: node2}
  - step: back, where the citizen has to be started for the wait
    when:
      - unstandby: node1
      - standby: node2
      - time-passes: 20s
    then:
      - in-order: [start citizen on node1, stop citizen on node1, start peer on node1]
      - {happens: start peer, at-least: 5s, after: stop peer}
