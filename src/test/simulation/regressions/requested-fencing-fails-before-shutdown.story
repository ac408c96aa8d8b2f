# A request that keeps failing must not hold the shutdown of its node.
seed 5522425, members 2, workers 1, two-links, group, anti-colocation, priority-delay, snapshots, slow-disks, node-timeout
25s configure-for-good n1 base+resource-stickiness=100+migration-threshold=1+multiple-active=stop_unexpected
60s on fencing standby leader for 215s
60.8s lose-power-switch n1 for 4.7s
73.3s lose-power-switch n2 for 215s
74.8s fence leader
80.6s kill-service w1 web
83.6s shut-down n1 for 24.3s
reaches "requested the fencing of"
reaches "fencing failed"
reaches "requests its shutdown"
