# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: move-to-a-failed-follower
about: Failures have banned the citizen from the backup. A move leaves the peer alone until the citizen can run there.
cluster: cluster.yaml
always:
  - never-signed-twice: peer
  - never-together: [Peer, citizen]
steps:
  - step: the citizen crashes twice, and stays stopped
    when:
      - time-passes: 30s
      - dies: citizen
      - time-passes: 20s
      - dies: citizen
      - time-passes: 40s
    then:
      - {runs: Peer, on: node1}
      - stopped: citizen
  - step: the move is suspended
    when:
      - add-constraint: {id: cli-prefer-Peer, locate: Peer, on: node2, score: INFINITY}
      - time-passes: 30s
    then:
      - {runs: Peer, on: node1}
      - never: stop peer
  - step: the peer returns, because the citizen fails again
    when:
      - fails: {resource: citizen, operation: start, on: node2}
      - cleaned-up: citizen
      - time-passes: 30s
    then:
      - {runs: Peer, on: node1}
  - step: the move takes effect when the citizen works
    when:
      - cleaned-up: citizen
      - time-passes: 30s
    then:
      - {runs: Peer, on: node2}
