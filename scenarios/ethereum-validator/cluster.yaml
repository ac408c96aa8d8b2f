# yaml-language-server: $schema=../../docs/schema/cluster.schema.json
#
# Two machines run one Ethereum validator. Both follow the chain with an execution client and a beacon node. Only the
# validator client signs, and only it moves. See docs/ethereum.md.
cluster: ethereum-validator

options:
  # If the two nodes lose their connection, the one that runs the validator fences the other one first.
  priority-fencing-delay: 15s
  # The backup does not wait that long if the active machine has no power.
  priority-fencing-power-check: true
  x-suppress-fencing-shares-power:
    The example has only IPMI. Give each machine two power supplies, or add a switched outlet as a second fencing level.

defaults:
  resource:
    # The validator does not move back when a node returns.
    resource-stickiness: 100
    # A service restarts on its node once. After its second failure within an hour, the validator moves.
    migration-threshold: 2
    failure-timeout: 1h

nodes: [pcmk1, pcmk2]

resources:
  - clone: followers
    of:
      group: follower
      members:
        - primitive: execution
          agent: systemd:execution
          operations: {start: {timeout: 5min}, stop: {timeout: 5min}, monitor: {interval: 10s, timeout: 100s}}
        - primitive: beacon
          agent: systemd:beacon
          operations: {start: {timeout: 5min}, stop: {timeout: 5min}, monitor: {interval: 10s, timeout: 100s}}
          checks:
            block:
              http: http://127.0.0.1:9596/eth/v1/beacon/headers/head
              block-time: ethereum
              # These two are the values of the main network.
              genesis-time: 1606824023
              slot-length: 12s
              interval: 4s
              advances-within: 2min
              startup: 10min

  - primitive: validator
    agent: systemd:validator
    options:
      priority: 10
      # One epoch of 384 s, in which a key votes once, and 12 s for the difference between the clocks.
      x-drover-handover-margin: 396s
      # Only Drover can start the unit: no other unit, no socket, and no `systemctl start`.
      x-drover-refuse-foreign-starts: true
    operations: {start: {timeout: 5min}, stop: {timeout: 5min}, monitor: {interval: 10s, timeout: 100s}}
    checks:
      # A validator whose beacon node stays so far behind the other one gives way. The beacon node keeps running, to catch up.
      lag:
        http: http://127.0.0.1:9596/eth/v1/beacon/headers/head
        block-time: ethereum
        genesis-time: 1606824023
        slot-length: 12s
        interval: 4s
        # Three minutes, so that a restart of the beacon node does not restart the validator.
        failures: 45
        advances-within: 2min
        max-behind: 3min
        startup: 5min
      # This asks the validator client itself, because the beacon node keeps advancing while that client hangs.
      answers: {http: "http://127.0.0.1:5064/metrics", startup: 3min}

  # The monitors show a dead device before it is needed. A device that has failed is tried again after two minutes.
  - primitive: fence-pcmk1
    agent: stonith:fence_ipmilan
    parameters: {pcmk_host_list: pcmk1, ip: 192.0.2.201}
    options: {failure-timeout: 2min}
    operations: {monitor: 1min}
  - primitive: fence-pcmk2
    agent: stonith:fence_ipmilan
    parameters: {pcmk_host_list: pcmk2, ip: 192.0.2.202}
    options: {failure-timeout: 2min}
    operations: {monitor: 1min}

constraints:
  # There is no order: the validator client waits for its beacon node, and need not restart with it.
  - {colocate: validator, with: followers, score: INFINITY}
  # A fencing device does not run on the node that it fences.
  - {locate: fence-pcmk1, on: pcmk1, score: -INFINITY}
  - {locate: fence-pcmk2, on: pcmk2, score: -INFINITY}
