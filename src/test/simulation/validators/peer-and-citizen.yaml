# A peer and a citizen of ICON, with a handover.
cluster: validator
options: {priority-fencing-delay: 15s, priority-fencing-power-check: true}
defaults:
  resource: {resource-stickiness: 100, migration-threshold: 2, failure-timeout: 10min}
  operation: {timeout: 20s}
nodes: [pcmk1, pcmk2]
resources:
  - group: Peer
    options: {priority: 10}
    members:
      - {primitive: VIP1, agent: "ocf:heartbeat:IPaddr2", parameters: {ip: 192.0.2.11}, operations: {monitor: 10s}}
      - primitive: peerservice
        agent: systemd:peer
        options:
          x-drover-handover-margin: 5s
          x-drover-data-directory: /var/lib/goloop
          x-drover-validator-address: hx2f48b49ca5e8990fddea4d901dc22cd993322ee8
          x-drover-follower-key-file: /etc/goloop/follower.json
          x-drover-refuse-foreign-starts: true
        checks:
          block: {http: "http://127.0.0.1:9000/api/v3", block-time: icon, advances-within: 30s, max-behind: 3min, interval: 5s}
  - group: Ctz
    members:
      - {primitive: VIP2, agent: "ocf:heartbeat:IPaddr2", parameters: {ip: 192.0.2.12}, operations: {monitor: 10s}}
      - primitive: ctzservice
        agent: systemd:ctz
        checks:
          block: {http: "http://127.0.0.1:9000/api/v3", block-time: icon, advances-within: 30s, interval: 5s}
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
  - {colocate: Ctz, with: Peer, score: -INFINITY, influence: false}
  - {order: [stop Ctz, start Peer], symmetrical: false}
  - {order: [stop Peer, start Ctz], symmetrical: false}
  - {locate: fence-pcmk1, on: pcmk1, score: -INFINITY}
  - {locate: fence-pcmk2, on: pcmk2, score: -INFINITY}
