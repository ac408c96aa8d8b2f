# yaml-language-server: $schema=../../docs/schema/cluster.schema.json
#
# PostgreSQL on two machines. Clients and the standby connect to an address that follows the primary. A former primary rejoins
# by itself, which OVERWRITES ITS DATA with that of the new primary. See docs/postgresql.md.
cluster: postgresql

options:
  # If the members lose contact, the primary's node survives.
  priority-fencing-delay: 15s
  priority-fencing-power-check: true
  # `drover status` reports a failed check of a node. Nothing moves, because of `allow-unhealthy-nodes`.
  node-health-strategy: migrate-on-red
  x-suppress-fencing-shares-power:
    The example has only IPMI. Give each machine two power supplies, or add a switched outlet as a second fencing level.
  x-suppress-no-migration-threshold:
    A primary that keeps crashing is promoted again, because it may have commits that the standby lacks.
  x-suppress-failures-never-expire:
    After repeated failures on a node, an operator checks its data, and then runs `drover resource cleanup`.

defaults:
  resource: {resource-stickiness: 10, migration-threshold: 5, allow-unhealthy-nodes: true}
  operation: {timeout: 60s}

nodes: [node1, node2]
witnesses: []

resources:
  - clone: db-clone
    options: {promotable: true, notify: true, priority: 10}
    of:
      primitive: db
      agent: ocf:drover:pgsql-rejoin
      options: {migration-threshold: INFINITY}
      parameters:
        bindir: /usr/lib/postgresql/15/bin
        pgdata: /etc/postgresql/15/main
        datadir: /var/lib/postgresql/15/main
        rejoin_source: host=10.90.0.100 user=replicator passfile=/var/lib/postgresql/.pgpass
        # A standby is not promoted if it had not received this many bytes of the primary's WAL.
        maxlag: 16777216
      operations:
        # A primary that has crashed is recovered and promoted again.
        - {operation: monitor, interval: 3s, role: Promoted, on-fail: demote}
        - {operation: monitor, interval: 4s, role: Unpromoted}
        # These two include a crash recovery. The agent fails them after two minutes without progress.
        - {operation: start, timeout: 24h}
        - {operation: demote, timeout: 24h}

  - primitive: address
    agent: ocf:heartbeat:IPaddr2
    parameters: {ip: 10.90.0.100, cidr_netmask: 24}
    operations: {monitor: 10s}

  - primitive: fence-node1
    agent: stonith:fence_ipmilan
    parameters: {pcmk_host_list: node1, ip: 10.90.0.201}
    options: {failure-timeout: 2min}
    operations: {monitor: 1min}
  - primitive: fence-node2
    agent: stonith:fence_ipmilan
    parameters: {pcmk_host_list: node2, ip: 10.90.0.202}
    options: {failure-timeout: 2min}
    operations: {monitor: 1min}

checks:
  db-streaming: {command: /usr/lib/ocf/lib/drover/pgsql-check streaming, interval: 5s}
  db-lag: {command: /usr/lib/ocf/lib/drover/pgsql-check lag, interval: 5s, attribute: db-lag}
  db-waiting-commits:
    {command: /usr/lib/ocf/lib/drover/pgsql-check waiting-commits, interval: 5s, expect: "0", failures: 2}

constraints:
  - {colocate: address, with: db-clone, with-role: Promoted, score: INFINITY}
  - {order: [promote db-clone, start address], symmetrical: false}
  # The address stays until the demotion has completed, so that the standby receives the last WAL records.
  - {order: [demote db-clone, stop address], symmetrical: false}
  # The agent sets this attribute while it repairs the data, or the server is still starting.
  - {id: db-rejoining, locate: db-clone, role: Promoted, where: {attribute: db-rejoin, defined: true}, score: -INFINITY}
  # A promotion first replays all WAL. It waits until at most 256 MB are left, so that it does not time out.
  - {id: db-replaying, locate: db-clone, role: Promoted, where: {attribute: db-lag, more-than: 268435456}, score: -INFINITY}
