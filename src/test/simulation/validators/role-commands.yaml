# A validator of CometBFT that swaps identities, with a handover.
cluster: validator
options: {priority-fencing-delay: 15s, priority-fencing-power-check: true}
nodes: [pcmk1, pcmk2]
resources:
  - clone: validators
    options: {promotable: true, priority: 10}
    of:
      primitive: validator
      agent: systemd:validator
      options: {x-drover-handover-margin: 5s, x-drover-validator-address: 2f48b49ca5e8990fddea4d901dc22cd993322ee8, x-drover-follower-key-file: /etc/unstaked.json}
      roles: {promote: identity set staked, demote: identity set unstaked, query: identity role}
      checks:
        block: {http: "http://127.0.0.1:26657/status", block-time: cometbft, advances-within: 30s, max-behind: 3min, interval: 5s}
      operations: {start: {timeout: 2min}}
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
