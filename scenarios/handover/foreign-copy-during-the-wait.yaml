# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: foreign-copy-during-the-wait
about: A signer that someone starts while it waits for its handover is stopped, although no other node runs it.
cluster: cluster.yaml
steps:
  - step: the peer starts
    when:
      - resource-options: {resource: peer, values: {x-drover-refuse-foreign-starts: false}}
      - time-passes: 20s
    then:
      - {runs: Peer, on: node1}
  - step: its machine fails during a halt
    when:
      - chain: halts
      - loses-power: node1
      - time-passes: 30s
    then:
      - stopped: Peer
  - step: the copy is stopped
    when:
      - started-manually: {resource: peer, on: node2}
      - time-passes: 20s
    then:
      - happens: stop peer on node2
      - stopped: Peer
  - step: the chain resumes
    when:
      - chain: resumes
      - time-passes: 20s
    then:
      - {runs: Peer, on: node2}
