# yaml-language-server: $schema=../../docs/schema/cluster.schema.json
#
# MariaDB Galera Cluster with three writable servers. Clients connect to an address on one of them. See scenarios/galera/README.md.
cluster: galera

options:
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
    # Only a promoted instance runs a server. The servers join one after the other, because each needs a donor.
    options: {promotable: true, promoted-max: 3, ordered: true}
    of:
      primitive: db
      agent: ocf:heartbeat:galera
      parameters:
        # The default, mysqld_safe, could restart a crashed server without the cluster.
        binary: /usr/sbin/mariadbd
        wsrep_cluster_address: "gcomm://node1,node2,node3"
      operations:
        # A server that joins may have to copy all data. Allow for the size of your database.
        - {operation: promote, timeout: 600s}
        - {operation: monitor, interval: 5s, role: Promoted}
        # An instance asks for its promotion in this monitor.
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
  - {order: [promote db-clone, start address]}
