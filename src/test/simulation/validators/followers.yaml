# Three machines follow a chain with slots, and one of them runs the signer, with a handover.
cluster: validator
defaults:
  resource: {resource-stickiness: 100, migration-threshold: 2, failure-timeout: 10min}
  operation: {timeout: 20s}
nodes: [node1, node2, node3]
resources:
  - clone: beacons
    of:
      primitive: beacon
      agent: systemd:beacon
      checks:
        block:
          http: http://127.0.0.1:5052/eth/v1/beacon/headers/head
          block-time: ethereum
          genesis-time: 1606824024
          slot-length: 2s
          advances-within: 30s
          interval: 5s
  - primitive: validator
    agent: systemd:validator
    options: {x-drover-handover-margin: 8s, x-drover-watermark-program: /usr/local/bin/write-watermark, x-drover-refuse-foreign-starts: true}
    checks:
      up: {http: "http://127.0.0.1:5064/metrics", interval: 5s}
  - primitive: fence-node1
    agent: stonith:fence_ipmilan
    parameters: {pcmk_host_list: node1, ip: 192.0.2.201}
    options: {failure-timeout: 2min}
    operations: {monitor: 1min}
  - primitive: fence-node2
    agent: stonith:fence_ipmilan
    parameters: {pcmk_host_list: node2, ip: 192.0.2.202}
    options: {failure-timeout: 2min}
    operations: {monitor: 1min}
  - primitive: fence-node3
    agent: stonith:fence_ipmilan
    parameters: {pcmk_host_list: node3, ip: 192.0.2.203}
    options: {failure-timeout: 2min}
    operations: {monitor: 1min}
constraints:
  - {colocate: validator, with: beacons, score: INFINITY}
  - {order: [start beacons, start validator]}
