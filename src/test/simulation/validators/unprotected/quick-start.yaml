# The result of the quick start of release 0.5.0, which existing clusters still run. It has no handover.
cluster: validators
nodes: [pcmk1, pcmk2]
options: {priority-fencing-delay: 15s, priority-fencing-power-check: true}
resources:
  - primitive: fence-pcmk1
    agent: stonith:fence_ipmilan
    parameters: {ip: 192.0.2.101, pcmk_host_list: pcmk1}
    operations: {monitor: 60s}
  - primitive: fence-pcmk2
    agent: stonith:fence_ipmilan
    parameters: {ip: 192.0.2.102, pcmk_host_list: pcmk2}
    operations: {monitor: 60s}
  - primitive: validator
    agent: systemd:validator
    options:
      priority: 10
      resource-stickiness: 100
      migration-threshold: 3
      failure-timeout: 1h
      x-drover-refuse-foreign-starts: true
    operations: {monitor: 10s, start: {timeout: 100s}, stop: {timeout: 100s}}
