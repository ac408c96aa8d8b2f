# One Ethereum validator. All machines follow the chain with an execution client and a beacon node. Only the
# validator client signs, and only it moves. See docs/ethereum.md.
%include name.yaml

options:
  %include fencing-options.yaml

%include nodes.yaml

resources:
  - clone: ${followers}
    # A service restarts on its node once. After its second failure within an hour, the validator moves.
    %unless instances
    options: {migration-threshold: 2, failure-timeout: 1h}
    %end
    %if instances
    options: {migration-threshold: 2, failure-timeout: 1h, clone-max: ${instances}}
    %end
    of:
      group: ${follower}
      members:
        - primitive: ${execution}
          agent: ${execution-agent}
        - primitive: ${beacon}
          agent: ${beacon-agent}
          checks:
            block:
              http: ${block-url}
              block-time: ethereum
              %if block-attribute
              attribute: ${block-attribute}
              %end
              # These two must be the values of your network, here and below.
              genesis-time: ${genesis-time}
              slot-length: 12s
              interval: 4s
              advances-within: 2min
              startup: 10min

  - primitive: ${validator}
    agent: ${agent}
    options:
      %if favoured
      priority: 10
      %end
      migration-threshold: 2
      failure-timeout: 1h
      # One epoch of 384 s, in which a key votes once, and 12 s for the difference between the clocks.
      x-drover-handover-margin: 396s
      %if watermark-program
      # The unit runs this before each start, and imports its result. Only that prevents a vote which surrounds an earlier one.
      x-drover-watermark-program: ${watermark-program}
      %end
      %if remote-signer
      # A remote signer holds the keys, and keeps one record of signatures for all machines.
      x-drover-remote-signer: true
      %end
    checks:
      # A validator whose beacon node stays so far behind the other one gives way. The beacon node keeps running, to catch up.
      lag:
        http: ${block-url}
        block-time: ethereum
        %if block-attribute
        attribute: ${block-attribute}
        %end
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
  - {colocate: ${validator}, with: ${followers}, score: INFINITY}
