# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: overdue-wait-during-a-halt
about: During a halt, the follower tries the other machine once, and then stays on the one with the newest block.
cluster: cluster.yaml
always:
  - never-signed-twice: peer
steps:
  - step: the signer starts
    when:
      - time-passes: 1min
    then:
      - {runs: peer, on: node1}
  - step: its machine fails, and the chain halts a block later
    when:
      - lags: {node: node1}
      - time-passes: 2s
      - chain: halts
      - loses-power: node1
      - time-passes: 2min
    then:
      - {runs: citizen, on: node2}
  - step: the machine is back, and is tried
    when:
      - comes-up: node1
      - time-passes: 30s
    then:
      - {runs: citizen, on: node1}
  - step: its block is older
    when:
      - time-passes: 3min
    then:
      - {runs: citizen, on: node2}
  - step: nothing moves any more
    when:
      - time-passes: 6h
    then:
      - never: stop citizen
  - step: the chain resumes
    when:
      - chain: resumes
      - time-passes: 20s
    then:
      - {runs: peer, on: node2}
