# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: citizen-that-cannot-leave
about: The peer waits where its citizen can run, whatever the citizen prefers.
cluster: cluster.yaml
always:
  - never-signed-twice: peer
  - never-together: [Peer, citizen]
steps:
  - step: the citizen has only one node
    when:
      - add-constraint: {locate: citizen, on: node1, score: -INFINITY}
      - resource-options: {resource: citizen, values: {resource-stickiness: INFINITY}}
      - time-passes: 20s
    then:
      - {runs: Peer, on: node2}
      - stopped: citizen
