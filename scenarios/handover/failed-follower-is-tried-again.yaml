# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: failed-follower-is-tried-again
about: Failures have banned the citizen from the backup. It starts there all the same when the peer needs its block.
cluster: cluster.yaml
always:
  - never-signed-twice: peer
  - never-together: [Peer, citizen]
steps:
  - step: the peer starts
    when:
      - time-passes: 30s
    then:
      - {runs: citizen, on: node2}
  - step: the citizen crashes twice, and stays stopped
    when:
      - dies: citizen
      - time-passes: 20s
      - dies: citizen
      - time-passes: 40s
    then:
      - {runs: Peer, on: node1}
      - stopped: citizen
  - step: the first new attempt fails, and the next one follows after a pause
    when:
      - fails: {resource: citizen, operation: start, on: node2}
      - loses-power: node1
      - time-passes: 8s
    then:
      - stopped: [Peer, citizen]
  - step: the backup takes over
    when:
      - time-passes: 30s
    then:
      - in-order: [start citizen on node2, stop citizen on node2, start peer on node2]
      - {runs: Peer, on: node2}
