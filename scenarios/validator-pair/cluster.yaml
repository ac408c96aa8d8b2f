# yaml-language-server: $schema=../../docs/schema/cluster.schema.json
#
# Two machines run one validator. The peer signs on the active machine, and a citizen node follows the chain on the
# other one. Two peers that sign at the same time do more harm than none, so Peer must never run twice.
# Peer and citizen must use the same chain database on each machine. The checks are written for ICON.
cluster: validator-pair

options:
  # If the two nodes lose their connection, the one that runs Peer fences the other one first.
  priority-fencing-delay: 15s
  x-suppress-fencing-shares-power:
    The example has only IPMI. Give each machine two power supplies, or add a switched outlet as a second fencing level.
  x-suppress-stop-timeout-too-short: A service that does not stop within 20 s is fenced, so that the backup signs sooner.
  x-suppress-failures-never-expire:
    A machine on which a service has failed three times gets it back only after an operator has run `drover resource cleanup`.

defaults:
  resource:
    x-drover-retry-after: 0
    # Resources do not move back when a node returns.
    resource-stickiness: 100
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
          # The citizen's blocks count only while it has the database in this directory open.
          x-drover-data-directory: /var/lib/goloop
          # The citizen does not start if its key file names the validator's address, and is stopped if it reports that address.
          x-drover-validator-address: hx2f48b49ca5e8990fddea4d901dc22cd993322ee8
          x-drover-follower-key-file: /etc/goloop/follower.json
          # Only Drover can start the unit: no other unit, no socket, and no `systemctl start`.
          x-drover-refuse-foreign-starts: true
        operations: {monitor: 1min}
        checks:
          block:
            http: http://127.0.0.1:9000/api/v3
            block-time: icon
            interval: 5s
            advances-within: 30s
            startup: 1min
            # A peer that stays so far behind the citizen gives way. The citizen has no limit, so that it can catch up.
            max-behind: 3min

  - group: Ctz
    members:
      - primitive: VIP2
        agent: ocf:heartbeat:IPaddr2
        parameters: {ip: 192.0.2.12, cidr_netmask: 24}
        operations: {monitor: 10s}
      - primitive: ctzservice
        agent: systemd:ctz
        operations: {monitor: 1min}
        checks:
          block:
            http: http://127.0.0.1:9000/api/v3
            block-time: icon
            interval: 5s
            advances-within: 30s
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
