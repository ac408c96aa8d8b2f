# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: operator-ends-the-wait
about: On a halted chain, the backup signs only if an operator accepts that it may repeat a vote.
cluster: cluster.yaml
always:
  - never-active-twice: Peer
steps:
  - step: the peer starts
    then:
      - {runs: Peer, on: node1}
  - when:
      - chain: halts
      - loses-power: node1
    then:
      - stopped: Peer
      - never-signed-twice: Peer
      - {because: peer, says: its handover waits until node2 has a block}
  - when:
      - wait-skipped: Peer
    then:
      - {runs: Peer, on: node2}
