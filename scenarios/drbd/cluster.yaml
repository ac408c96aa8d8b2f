# yaml-language-server: $schema=../../docs/schema/cluster.schema.json
#
# A file system on a disk that DRBD replicates between two nodes. See docs/drbd.md.
cluster: drbd

options:
  fencing-action: "off"
  x-suppress-fencing-shares-power:
    The example has only IPMI. Give each machine two power supplies, or add a switched outlet as a second fencing level.
  x-suppress-failures-never-expire:
    After repeated failures on a node, an operator checks its data, and then runs `drover resource cleanup`.

defaults:
  resource: {resource-stickiness: 100, migration-threshold: 5, x-drover-retry-after: 0}
  operation: {timeout: 240s}

nodes: [node1, node2]

resources:
  - clone: disk-clone
    options: {promotable: true, notify: true, clone-max: 2}
    of:
      primitive: disk
      agent: ocf:linbit:drbd
      parameters: {drbd_resource: r0}
      operations:
        - {operation: monitor, interval: 29s, role: Promoted}
        - {operation: monitor, interval: 31s, role: Unpromoted}

  - primitive: files
    agent: ocf:heartbeat:Filesystem
    parameters: {device: /dev/drbd0, directory: /srv/data, fstype: ext4}
    options: {priority: 10}
    operations: {monitor: 30s}

  - primitive: fence-node1
    agent: stonith:fence_ipmilan
    parameters: {pcmk_host_list: node1, ip: 192.0.2.201}
  - primitive: fence-node2
    agent: stonith:fence_ipmilan
    parameters: {pcmk_host_list: node2, ip: 192.0.2.202}

constraints:
  - {colocate: files, with: disk-clone, with-role: Promoted, score: INFINITY}
  - {order: [promote disk-clone, start files]}
  # `drover drbd fence-peer` sets this attribute, and `unfence-peer` removes it.
  - id: drbd-fence-by-handler-r0
    locate: disk-clone
    role: Promoted
    where: {attribute: drbd-outdated-r0, is: "true"}
    score: -INFINITY
