# One Ethereum validator. All machines follow the chain with an execution client and a beacon node. Only the
# validator client signs, and only it moves. See docs/ethereum.md.
%include name.yaml

options:
  %include fencing-options.yaml

defaults:
  resource:
    # The validator does not move back when a node returns.
    resource-stickiness: 100
    # A service restarts on its node once. After its second failure within an hour, the validator moves.
    migration-threshold: 2
    failure-timeout: 1h
    # If failures leave it no node, it is tried again after 10 s, and then at longer intervals of up to 320 s.
    x-drover-retry-after: 10s

%include nodes.yaml

resources:
  - clone: followers
    of:
      group: follower
      members:
        - primitive: execution
          agent: ${execution-agent}
          operations: {monitor: 10s}
        - primitive: beacon
          agent: ${beacon-agent}
          operations: {monitor: 10s}
          checks:
            block:
              http: ${block-url}
              block-time: ethereum
              # These two must be the values of your network, here and below.
              genesis-time: ${genesis-time}
              slot-length: 12s
              interval: 4s
              advances-within: 2min
              startup: 10min

  - primitive: validator
    agent: ${agent}
    options:
      priority: 10
      # One epoch of 384 s, in which a key votes once, and 12 s for the difference between the clocks.
      x-drover-handover-margin: 396s
    operations: {monitor: 10s}
    checks:
      # A validator whose beacon node stays so far behind the other one gives way. The beacon node keeps running, to catch up.
      lag:
        http: ${block-url}
        block-time: ethereum
        genesis-time: ${genesis-time}
        slot-length: 12s
        interval: 4s
        # Three minutes, so that a restart of the beacon node does not restart the validator.
        failures: 45
        advances-within: 1min
        max-behind: 3min
        startup: 1min
      # This asks the validator client itself, because the beacon node keeps advancing while that client hangs.
      answers: {http: ${check-url}, startup: 3min}
  %include devices.yaml
%include levels.yaml

constraints:
  # There is no order: the validator client waits for its beacon node, and need not restart with it.
  - {colocate: validator, with: followers, score: INFINITY}
