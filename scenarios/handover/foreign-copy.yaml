# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: foreign-copy
about: A foreign copy may have signed, so the restart of the real signer waits.
cluster: cluster.yaml
always:
  - safety: strict
steps:
  - step: the peer starts
    when:
      - time-passes: 20s
    then:
      - {runs: Peer, on: node1}
      - {runs: citizen, on: node2}
  - step: the copy is stopped, and the signer stays
    when:
      - chain: halts
      - resource-options: {resource: peer, values: {x-drover-refuse-foreign-starts: false}}
      - add-constraint: {locate: Peer, on: node2, score: 5000}
      - time-passes: 5s
      - started-manually: {resource: peer, on: node2}
      - time-passes: 20s
    then:
      - happens: stop peer on node2
      - never: stop peer on node1
  - step: no node has signed last
    when:
      - dies: peer
      - time-passes: 20s
    then:
      - stopped: Peer
  - step: the chain resumes
    when:
      - chain: resumes
      - time-passes: 20s
    then:
      - happens: start peer
