# yaml-language-server: $schema=../../docs/schema/cluster.schema.json
#
# Redis with one primary and two replicas. Clients connect to an address that follows the primary. See scenarios/redis/README.md.
cluster: redis

options:
  fencing-action: "off"
  x-suppress-fencing-shares-power:
    The example has only IPMI. Give each machine two power supplies, or add a switched outlet as a second fencing level.
  x-suppress-failures-never-expire:
    After repeated failures on a node, an operator checks its data, and then runs `drover resource cleanup`.

defaults:
  # The agent's promotion scores differ by the number of clients. Stickiness keeps that from moving the primary.
  resource: {resource-stickiness: 1000, migration-threshold: 5, x-drover-retry-after: 0}
  operation: {timeout: 120s}

nodes: [node1, node2, node3]

resources:
  - clone: db-clone
    # The agent points the replicas to a new primary when they are notified of its promotion.
    options: {promotable: true, notify: true}
    of:
      primitive: db
      agent: ocf:heartbeat:redis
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
  # The reverse also applies: the address stops before a demotion, so that no client writes during a switchover.
  - {order: [promote db-clone, start address]}
