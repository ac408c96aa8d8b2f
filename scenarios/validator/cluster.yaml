# yaml-language-server: $schema=../../docs/schema/cluster.schema.json
#
# The example of the README. A validator signs on one machine, and a follower without the key keeps the other machine's chain
# database current. To write such a file for your own machines, see docs/validator.md.
cluster: validators

defaults:
  resource: {resource-stickiness: 100, migration-threshold: 3, failure-timeout: 1h}

nodes: [node1, node2]
witnesses: []

resources:
  - primitive: validator
    agent: systemd:validator
    options:
      priority: 10
      # On another node, it waits for a block that was produced at least this long after the old validator stopped.
      x-drover-handover-margin: 5s
      x-drover-data-directory: /var/lib/goloop
      x-drover-validator-address: hx2f48b49ca5e8990fddea4d901dc22cd993322ee8
      x-drover-follower-key-file: /etc/goloop/follower.json
      x-drover-refuse-foreign-starts: true
    operations: {monitor: 10s, start: {timeout: 100s}, stop: {timeout: 100s}}
    checks:
      block: {http: "http://127.0.0.1:9000/api/v3", block-time: icon, interval: 5s, advances-within: 30s, max-behind: 3min}
  - primitive: follower
    agent: systemd:follower
    operations: {monitor: 10s, start: {timeout: 100s}, stop: {timeout: 100s}}
    checks:
      block: {http: "http://127.0.0.1:9000/api/v3", block-time: icon, interval: 5s, advances-within: 30s}
  # A power switch whose outlets have the names of the nodes.
  - primitive: outlets
    agent: stonith:fence_apc_snmp
    parameters: {ip: 192.0.2.200, pcmk_host_list: "node1,node2"}
    options: {failure-timeout: 2min}
    operations: {monitor: 1min}

constraints:
  # Both use the same database, so they never share a machine. A failing follower does not move the validator.
  - {colocate: follower, with: validator, score: -INFINITY, influence: false}
