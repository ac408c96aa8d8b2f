# The cluster that DaemonTraining runs. It has the usual parts of a real one, but its agents only create and delete files.
cluster: training
nodes: [a, b, c]

resources:
  - primitive: power
    agent: stonith:fence_training
    parameters: {pcmk_host_list: "a,b,c"}
    operations: {monitor: 60s}
  - group: services
    members:
      - primitive: service
        agent: ocf:training:service
        operations: {monitor: 1s}

constraints:
  - {locate: services, on: a, score: 200}
  - {locate: services, on: b, score: 100}
