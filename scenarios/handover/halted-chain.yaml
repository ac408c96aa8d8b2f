# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: halted-chain
about: While the chain is halted, only the node that signed last resumes, unless it has rebooted.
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
  - step: the halt stops nothing
    when:
      - chain: halts
      - time-passes: 2min
    then:
      - happens: nothing
  - step: a restart in place does not wait
    when:
      - dies: peer
      - time-passes: 20s
    then:
      - {happens: start peer on node1, within: 1s, after: stop peer}
  - step: the peer is asked to leave
    when:
      - standby: node1
      - time-passes: 20s
    then:
      - stopped: Peer
  - step: its machine resumes, although the backup is preferred
    when:
      - add-constraint: {locate: Peer, on: node2, score: 50000}
      - unstandby: node1
    then:
      - {runs: Peer, on: node1}
      - never: stop citizen
  - step: the backup does not take over
    when:
      - loses-power: node1
      - time-passes: 2min
    then:
      - stopped: Peer
      - never: stop citizen
  - step: a cleanup changes nothing
    when:
      - cleaned-up: Peer
      - time-passes: 20s
    then:
      - stopped: Peer
  - step: the former machine may have lost blocks, and waits too
    when:
      - comes-up: node1
      - time-passes: 2min
    then:
      - stopped: Peer
  - step: a new block ends the wait
    when:
      - chain: resumes
      - time-passes: 20s
    then:
      - {runs: Peer, on: node2}
