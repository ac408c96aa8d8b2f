# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: stalled-wait-retries-the-failed-node
about: Failures move the signer to a backup that gets no blocks, so it is tried again on the node that signed last.
cluster: cluster.yaml
always:
  - never-signed-twice: peer
  - never-together: [peer, citizen]
steps:
  - step: the signer starts
    when:
      - resource-options: {resource: peer, values: {x-drover-retry-after: 10s}}
      - time-passes: 1min
    then:
      - {runs: peer, on: node1}
  - step: it crashes while the backup gets no blocks
    when:
      - lags: {node: node2}
      - dies: peer
      - time-passes: 20s
    then:
      - happens: start peer on node1
  - step: the second crash bans it from its node
    when:
      - dies: peer
      - time-passes: 40s
    then:
      - stopped: peer
  - step: the wait is overdue
    when:
      - time-passes: 1min
    then:
      - {runs: peer, on: node1}
      - {runs: citizen, on: node2}
