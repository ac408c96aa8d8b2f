# yaml-language-server: $schema=../../docs/schema/cluster.schema.json
#
# A validator runs on both machines, and only the promoted one has the signing identity. The check is written for CometBFT.
cluster: validator
nodes: [pcmk1, pcmk2]
resources:
  - clone: validators
    options: {promotable: true, priority: 10}
    of:
      primitive: validator
      agent: systemd:validator
      options:
        # Another instance is promoted only when it has a block that was made this long after the former one lost the role.
        x-drover-handover-margin: 5s
        # An instance starts with the key in this file, which must not be the validator's.
        x-drover-follower-key-file: /etc/validator/unstaked.json
        x-drover-validator-address: 2F48B49CA5E8990FDDEA4D901DC22CD993322EE8
      roles:
        promote: validator-identity set staked
        demote: validator-identity set unstaked
        query: validator-identity role
      operations: {start: {timeout: 2min}}
      checks:
        block:
          http: http://127.0.0.1:26657/status
          block-time: cometbft
          interval: 5s
          advances-within: 30s
          startup: 1min
          # A signer that stays so far behind the spare gives way.
          max-behind: 3min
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
