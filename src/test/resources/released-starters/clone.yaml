#
# A proxy runs on every machine, and an address on one of them. See docs/proxy.md.

options:
  # If the two nodes lose contact, the one with the service survives, because the other one waits before it fences.
  priority-fencing-delay: 15s
  # The backup does not wait that long if the active machine has no power.
  priority-fencing-power-check: true
  x-suppress-fencing-shares-power:
    A machine has only its management controller. Give it two power supplies, or add a switched outlet as a second fencing level.

defaults:
  # The address does not move back. After its third failure, a proxy pauses for ten minutes, unless it then runs nowhere.
  resource: {resource-stickiness: 100, migration-threshold: 3, failure-timeout: 10min, x-drover-retry-after: 10s}

nodes: [node1, node2]
witnesses: []

resources:
  - clone: proxies
    of:
      primitive: haproxy
      agent: systemd:haproxy
      # The timeout must exceed that of the unit, which is 90 s by default.
      operations: {monitor: 10s, stop: {timeout: 100s}}
      checks:
        # `drover status` reports a configuration with which the proxy would not restart.
        configuration: {command: haproxy -c -q -f /etc/haproxy/haproxy.cfg, affects: status}
  - primitive: address
    agent: ocf:heartbeat:IPaddr2
    parameters: {ip: 192.0.2.10, cidr_netmask: 24}
    operations: {monitor: 10s}
    options:
      priority: 10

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

constraints:
  - {colocate: address, with: proxies, score: INFINITY}
