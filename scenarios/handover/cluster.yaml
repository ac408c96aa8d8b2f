# yaml-language-server: $schema=../../docs/schema/cluster.schema.json
#
# A peer signs on one machine, and a citizen follows the chain on the other. Both use the machine's one chain database.
cluster: validator
defaults:
  resource: {resource-stickiness: 100, migration-threshold: 2, failure-timeout: 10min, x-drover-retry-after: 0}
nodes: [node1, node2]
resources:
  - group: Peer
    options: {priority: 10}
    members:
      - primitive: address
        agent: ocf:heartbeat:IPaddr2
        parameters: {ip: 192.0.2.11, cidr_netmask: 24}
        operations: {monitor: 10s}
      - primitive: peer
        agent: systemd:peer
        options:
          x-drover-handover-margin: 5s
          x-drover-data-directory: /var/lib/goloop
          x-drover-validator-address: hx2f48b49ca5e8990fddea4d901dc22cd993322ee8
          x-drover-follower-key-file: /etc/goloop/follower.json
          x-drover-refuse-foreign-starts: true
        checks:
          block: {http: "http://127.0.0.1:9000/api/v3", block-time: icon, interval: 2s, advances-within: 30s, max-behind: 3min}
  - primitive: citizen
    agent: systemd:citizen
    checks:
      block: {http: "http://127.0.0.1:9000/api/v3", block-time: icon, interval: 2s, advances-within: 30s}
  - primitive: fence-node1
    agent: stonith:fence_ipmilan
    parameters: {pcmk_host_list: node1, ip: 192.0.2.201}
    options: {failure-timeout: 2min}
    operations: {monitor: 1min}
  - primitive: fence-node2
    agent: stonith:fence_ipmilan
    parameters: {pcmk_host_list: node2, ip: 192.0.2.202}
    options: {failure-timeout: 2min}
    operations: {monitor: 1min}
constraints:
  - {colocate: citizen, with: Peer, score: -INFINITY, influence: false}
  - {order: [stop citizen, start Peer], symmetrical: false}
  - {order: [stop Peer, start citizen], symmetrical: false}
