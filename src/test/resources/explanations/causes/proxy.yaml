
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
      operations: {monitor: 10s, stop: {timeout: 100s}}
  - primitive: address
    agent: ocf:heartbeat:IPaddr2
    parameters: {ip: 192.0.2.10, cidr_netmask: 24}
    operations: {monitor: 10s}
    options: {x-drover-safe-to-run-twice: true}

constraints:
  - {colocate: address, with: proxies, score: INFINITY}
