# yaml-language-server: $schema=../../docs/schema/cluster.schema.json
#
# HAProxy on two machines without a fencing device, and an address on one of them. See docs/keepalived.md.
# Both site files need `reach`.
cluster: proxy

options:
  fencing-enabled: false
  x-suppress-failed-stop-blocks: There is no fencing device. Removing an address hardly ever fails.

defaults:
  resource: {resource-stickiness: 100, migration-threshold: 3, failure-timeout: 10min, x-drover-retry-after: 10s}

nodes: [node1, node2]
witnesses: []

resources:
  - clone: proxies
    of:
      primitive: haproxy
      agent: systemd:haproxy
      options: {x-drover-safe-to-run-twice: true}
      operations: {monitor: 10s}
      checks:
        up: {http: "http://127.0.0.1:8404/up", interval: 1s, timeout: 1s, failures: 2, startup: 10s}
  - primitive: address
    agent: ocf:heartbeat:IPaddr2
    parameters: {ip: 192.0.2.10, cidr_netmask: 24}
    options: {x-drover-safe-to-run-twice: true}
    operations: {monitor: 10s}

constraints:
  - {colocate: address, with: proxies, score: INFINITY}
