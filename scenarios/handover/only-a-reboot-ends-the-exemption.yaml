# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: only-a-reboot-ends-the-exemption
about: The node that signed last needs no block after a restart of its daemon, but it does after a reboot.
cluster: cluster.yaml
always:
  - never-signed-twice: peer
steps:
  - step: the peer starts, and the chain halts
    when:
      - time-passes: 20s
      - chain: halts
    then:
      - {runs: Peer, on: node1}
  - step: its daemon stops
    when:
      - shuts-down: node1
    then:
      - stopped: Peer
  - step: the daemon starts again
    when:
      - answers-again: node1
    then:
      - {runs: Peer, on: node1}
  - step: both machines lose power, and return one after the other
    when:
      - loses-power: node1
      - loses-power: node2
      - comes-up: node1
      - time-passes: 10s
      - comes-up: node2
    then:
      - stopped: Peer
  - step: a new block ends the wait
    when:
      - chain: resumes
      - time-passes: 20s
    then:
      - happens: start peer
