# The cluster of `drover demo`. It is the example of the README, with processes that do nothing in place of its services.
cluster: validators

options:
  fencing-action: "off" # a fenced node stays off until the prompt gets `start`

defaults:
  resource: {resource-stickiness: 100, migration-threshold: 3, failure-timeout: 1h}
  operation: {timeout: 20s}

nodes: [node1, node2]

resources:
  - primitive: validator
    agent: ocf:demo:dummy
    options: {priority: 10, x-suppress-signer-without-handover: The dummy service signs nothing.}
    operations: {monitor: 2s}
  - primitive: follower
    agent: ocf:demo:dummy
    operations: {monitor: 2s}
  # A power switch that kills the processes of a node.
  - primitive: outlets
    agent: stonith:fence_demo
    parameters: {pcmk_host_list: "node1,node2"}
    options: {failure-timeout: 2min}
    operations: {monitor: 2s}

constraints:
  # The two never share a machine. A failing follower does not move the validator.
  - {colocate: follower, with: validator, score: -INFINITY, influence: false}
