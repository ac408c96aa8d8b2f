# The file scenarios/role-commands/cluster.yaml of release 0.5.0, which existing clusters still run. It has no handover.
#
# A validator runs on both machines, and only the promoted one has the signing identity.
cluster: validator
options: {priority-fencing-delay: 15s, priority-fencing-power-check: true}
nodes: [pcmk1, pcmk2]
resources:
  - clone: validators
    options: {promotable: true, priority: 10}
    of:
      primitive: validator
      agent: systemd:validator
      roles:
        promote: validator-identity set staked
        demote: validator-identity set unstaked
        query: validator-identity role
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
