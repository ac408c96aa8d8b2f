# yaml-language-server: $schema=../../schema/cluster.schema.json
#
# Two machines run one validator. The peer signs on the active machine, and a citizen node follows the chain on the
# other one. Two peers that sign at the same time do more harm than none, so Peer must never run twice.
# Both must use the same chain database on each machine. The checks read the height and the time of ICON's newest block.
# Apply the policy in this directory first, and then this file.
cluster: validator

options:
  x-suppress-fencing-shares-power:
    The example has only IPMI. Give each machine two power supplies, or add a switched outlet as a second fencing level.
  x-suppress-stop-timeout-too-short: A service that does not stop within 20 s is fenced, so that the backup signs sooner.

defaults:
  resource:
    # Resources do not move back when a node returns.
    resource-stickiness: 100
    # A resource restarts on its node once. The second failure moves its group.
    migration-threshold: 2
    failure-timeout: 10min
  operation: {timeout: 20s}

nodes: [pcmk1, pcmk2]

resources:
  - group: Peer
    options: {priority: 10}
    members:
      - primitive: VIP1
        agent: ocf:heartbeat:IPaddr2
        parameters: {ip: 192.0.2.11, cidr_netmask: 24}
        operations: {monitor: 10s}
      - primitive: peerservice
        agent: systemd:peer
        options:
          # The peer starts on another machine only when that one has a block that was made this long after the peer's end.
          x-drover-handover-margin: 5s
          x-drover-data-directory: /var/lib/goloop
          x-drover-validator-address: hx2f48b49ca5e8990fddea4d901dc22cd993322ee8
          x-drover-follower-key-file: /etc/goloop/follower.json
          # More than the blocks of 15 s, because the nodes publish their heights at different times.
          x-max-lag: 30
        checks:
          block: {http: "http://127.0.0.1:9000/api/v3", block-time: icon, interval: 5s, startup: 1min}
          height:
            http: http://127.0.0.1:9000/api/v3
            post: '{"jsonrpc": "2.0", "id": 1, "method": "icx_getLastBlock"}'
            value: /result/height
            attribute: block-height
            advances-within: 30s
            interval: 5s
            startup: 1min
            # A peer that stays so many blocks behind the citizen gives way. The citizen has no limit, so that it can catch up.
            max-behind: 100

  - group: Ctz
    members:
      - primitive: VIP2
        agent: ocf:heartbeat:IPaddr2
        parameters: {ip: 192.0.2.12, cidr_netmask: 24}
        operations: {monitor: 10s}
      - primitive: ctzservice
        agent: systemd:ctz
        checks:
          block: {http: "http://127.0.0.1:9000/api/v3", block-time: icon, interval: 5s, startup: 1min}
          height:
            http: http://127.0.0.1:9000/api/v3
            post: '{"jsonrpc": "2.0", "id": 1, "method": "icx_getLastBlock"}'
            value: /result/height
            attribute: block-height
            advances-within: 30s
            interval: 5s
            startup: 1min

  # The monitors show a dead device before it is needed. A device that has failed is tried again after two minutes.
  - primitive: fence-pcmk1
    agent: stonith:fence_ipmilan
    parameters: {pcmk_host_list: pcmk1, ip: 192.0.2.201}
    options: {failure-timeout: 2min}
    operations: {monitor: 1min}
  - primitive: fence-pcmk2
    agent: stonith:fence_ipmilan
    parameters: {pcmk_host_list: pcmk2, ip: 192.0.2.202}
    options: {failure-timeout: 2min}
    operations: {monitor: 1min}

constraints:
  # Peer is placed first. Ctz runs on the other node, or nowhere if only one node is available.
  # Without influence, a citizen that keeps failing never makes a running peer give up its machine.
  - {colocate: Ctz, with: Peer, score: -INFINITY, influence: false}
  # If one group must make room for the other, it stops before the other one starts.
  - {order: [stop Ctz, start Peer], symmetrical: false}
  - {order: [stop Peer, start Ctz], symmetrical: false}
  # A fencing device does not run on the node that it fences.
  - {locate: fence-pcmk1, on: pcmk1, score: -INFINITY}
  - {locate: fence-pcmk2, on: pcmk2, score: -INFINITY}
