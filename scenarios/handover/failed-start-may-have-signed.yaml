# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: failed-start-may-have-signed
about: After a start that has timed out on the backup, the former node has to wait too.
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
  - step: the chain halts during that start
    when:
      - hangs: {resource: peer, operation: start, on: node2}
      - during: {action: start peer on node2, event: {chain: halts}}
      - standby: node1
      - time-passes: 3min
    then:
      - stopped: peer
  - step: the former node waits
    when:
      - unstandby: node1
      - time-passes: 20s
    then:
      - stopped: Peer
      - {runs: citizen, on: node1}
  - step: the chain resumes
    when:
      - chain: resumes
      - time-passes: 20s
    then:
      - {runs: Peer, on: node1}
