#
# A systemd service runs on one machine. A load balancer asks the daemons which one that is. See docs/proxy.md.

options:
  # If the two nodes lose contact, the one with the service survives, because the other one waits before it fences.
  priority-fencing-delay: 15s
  # The backup does not wait that long if the active machine has no power.
  priority-fencing-power-check: true
  x-suppress-fencing-shares-power:
    A machine has only its management controller. Give it two power supplies, or add a switched outlet as a second fencing level.

defaults:
  # A service does not move back when a node returns. It restarts in place, and moves after its third failure within an hour.
  # If failures leave it no node, it is tried again after 10 s, and then at longer intervals of up to 320 s.
  resource: {resource-stickiness: 100, migration-threshold: 3, failure-timeout: 1h, x-drover-retry-after: 10s}

nodes: [node1, node2]
witnesses: []

resources:
  # The members run on the same node. They start in this order, and stop in the reverse one.
  - group: service
    options: {priority: 10}
    members:
      - primitive: gitea
        agent: systemd:gitea
        options:
          # Only Drover can start the unit: no other unit, no socket, and no `systemctl start`.
          x-drover-refuse-foreign-starts: true
        # These timeouts must exceed those of the unit, which are 90 s by default.
        operations: {monitor: 10s, start: {timeout: 100s}, stop: {timeout: 100s}}

  # The monitors show a dead fencing device before it is needed. A device that has failed is tried again after two minutes.
  - primitive: fence-node1
    agent: stonith:fence_ipmilan
    parameters: {pcmk_host_list: node1, ip: 192.0.2.101, username: admin, lanplus: 1, password: secret-file:/etc/drover/secrets/fence-node1.password}
    options: {failure-timeout: 2min}
    operations: {monitor: 1min}
  - primitive: fence-node2
    agent: stonith:fence_ipmilan
    parameters: {pcmk_host_list: node2, ip: 192.0.2.102, username: admin, lanplus: 1, password: secret-file:/etc/drover/secrets/fence-node2.password}
    options: {failure-timeout: 2min}
    operations: {monitor: 1min}
