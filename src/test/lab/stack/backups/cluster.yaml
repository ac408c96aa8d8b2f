# Ten resources that begin on node1. The devices have no monitor, so that only examinations ask them.
nodes: [node1, node2]
defaults:
  resource: {resource-stickiness: 100, migration-threshold: 3}
  operation: {timeout: 100s}
resources:
  - primitive: fence-node1
    agent: stonith:fence_ipmilan
    parameters: {pcmk_host_list: node1, ip: 10.90.0.101, lanplus: 1, cipher: 3, username: admin, password: secret, pcmk_delay_base: 10s}
  - primitive: fence-node2
    agent: stonith:fence_ipmilan
    parameters: {pcmk_host_list: node2, ip: 10.90.0.102, lanplus: 1, cipher: 3, username: admin, password: secret}
  - {primitive: cache, agent: "systemd:cache", operations: {monitor: 30s}}
  - {primitive: queue, agent: "systemd:queue", operations: {monitor: 30s}}
  - {primitive: indexer, agent: "systemd:indexer", operations: {monitor: 30s}}
  - {primitive: signer, agent: "systemd:signer", options: {x-suppress-signer-without-handover: It signs nothing.}, operations: {monitor: 30s}}
  - {primitive: shop, agent: "systemd:shop", operations: {monitor: 30s}}
  - primitive: address
    agent: ocf:heartbeat:IPaddr2
    parameters: {ip: 192.0.2.50, cidr_netmask: 24, nic: front}
    operations: {monitor: 30s}
  - primitive: proxy
    agent: systemd:proxy
    operations: {monitor: 30s}
    checks:
      config: {command: "nginx -t", role: Stopped}
  - primitive: mail
    agent: systemd:mail
    operations: {monitor: 30s}
    checks:
      port-free: {command: "! ss -Hltn sport 8025 | grep .", role: Stopped}
  - group: pages
    members:
      - primitive: disk
        agent: ocf:heartbeat:Filesystem
        parameters: {device: /run/lab/shared/disk, directory: /srv/wiki, fstype: none, options: bind, force_unmount: false}
        operations: {monitor: 30s}
      - {primitive: wiki, agent: "systemd:wiki", operations: {monitor: 30s}}
constraints:
  - {locate: cache, on: node1, score: 10}
  - {locate: queue, on: node1, score: 10}
  - {locate: indexer, on: node1, score: 10}
  - {locate: signer, on: node1, score: 10}
  - {locate: shop, on: node1, score: 10}
  - {locate: address, on: node1, score: 10}
  - {locate: proxy, on: node1, score: 10}
  - {locate: mail, on: node1, score: 10}
  - {locate: pages, on: node1, score: 10}
