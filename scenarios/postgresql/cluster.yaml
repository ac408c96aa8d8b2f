# yaml-language-server: $schema=../../docs/schema/cluster.schema.json
#
# PostgreSQL with one primary and two standbys, managed by the agent of PostgreSQL Automatic Failover (PAF). Clients and
# standbys connect to an address that follows the primary. See scenarios/postgresql/README.md.
cluster: postgresql

options:
  # A fenced primary stays off, because it must be rebuilt before it can be a standby.
  fencing-action: "off"
  x-suppress-fencing-shares-power:
    The example has only IPMI. Give each machine two power supplies, or add a switched outlet as a second fencing level.
  x-suppress-failures-never-expire:
    After repeated failures on a node, an operator checks its data, and then runs `drover resource cleanup`.

defaults:
  resource: {resource-stickiness: 10, migration-threshold: 5, x-drover-retry-after: 0}
  operation: {timeout: 60s}

nodes: [node1, node2, node3]

resources:
  - clone: db-clone
    options: {promotable: true, notify: true}
    of:
      primitive: db
      agent: ocf:heartbeat:pgsqlms
      options:
        x-suppress-timeout-too-short: A demotion that hangs ends after 60 s. Give a large database the 120 s that PAF advises.
      parameters:
        bindir: /usr/lib/postgresql/15/bin
        pgdata: /etc/postgresql/15/main
        datadir: /var/lib/postgresql/15/main
      operations:
        - {operation: monitor, interval: 5s, role: Promoted}
        - {operation: monitor, interval: 16s, role: Unpromoted}

  - primitive: address
    agent: ocf:heartbeat:IPaddr2
    parameters: {ip: 10.90.0.100, cidr_netmask: 24}
    operations: {monitor: 10s}

  - primitive: fence-node1
    agent: stonith:fence_ipmilan
    parameters: {pcmk_host_list: node1, ip: 10.90.0.201}
  - primitive: fence-node2
    agent: stonith:fence_ipmilan
    parameters: {pcmk_host_list: node2, ip: 10.90.0.202}
  - primitive: fence-node3
    agent: stonith:fence_ipmilan
    parameters: {pcmk_host_list: node3, ip: 10.90.0.203}

constraints:
  - {colocate: address, with: db-clone, with-role: Promoted, score: INFINITY}
  - {order: [promote db-clone, start address], symmetrical: false}
  # The address stays until the demotion has completed, so that the standbys receive the last WAL records.
  - {order: [demote db-clone, stop address], symmetrical: false}
