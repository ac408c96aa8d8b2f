# yaml-language-server: $schema=../../docs/schema/cluster.schema.json
#
# MariaDB with one primary and two semi-synchronous replicas. Clients connect to an address that follows the primary.
# See scenarios/mariadb/README.md.
cluster: mariadb

options:
  # A fenced primary stays off, because it must be rebuilt before it can be a replica.
  fencing-action: "off"
  x-suppress-fencing-shares-power:
    The example has only IPMI. Give each machine two power supplies, or add a switched outlet as a second fencing level.
  x-suppress-failures-never-expire:
    After repeated failures on a node, an operator checks its data, and then runs `drover resource cleanup`.

defaults:
  resource: {resource-stickiness: 10, migration-threshold: 5, x-drover-retry-after: 0}
  operation: {timeout: 120s}

nodes: [node1, node2, node3]

resources:
  - clone: db-clone
    # The agent points the replicas to a new primary when they are notified of its promotion.
    options: {promotable: true, notify: true}
    of:
      primitive: db
      agent: ocf:heartbeat:mariadb
      parameters:
        # The default, mysqld_safe, would restart a crashed server without the cluster.
        binary: /usr/sbin/mariadbd
        node_list: node1 node2 node3
        replication_user: replicator
        replication_passwd: secret
      operations:
        - {operation: monitor, interval: 5s, role: Promoted}
        # The replicas elect a new primary in this monitor, so its interval adds to the time of a failover.
        - {operation: monitor, interval: 6s, role: Unpromoted}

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
  # The reverse also applies: the address stops before a demotion, so that no client writes during a switchover.
  - {order: [promote db-clone, start address]}
