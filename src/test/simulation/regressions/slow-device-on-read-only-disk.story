# An operation that waits for a fencing device is not blocked by the disk.
seed 5820143, members 2, workers 0, witness, slow-agents, watchdogs, slow-disks, watchdog-level, node-timeout
25s configure-for-good n1 base+migration-threshold=3+start-failure-is-fatal=false+migration-threshold=3+multiple-active=stop_unexpected
66.2s fill-disk q for 13.9s
68s apply q
68.1s device-hangs leader for 56s
68.2s isolate leader for 89s
109.9s follow-status leader
270s on fencing standby leader for 215s
270.1s isolate n2 for 215s
278.4s cut-link n2 0 for 1.6s
282.9s device-fails n2 for 34s
283s power-loss n2 for 78s
291s power-loss n1 for 13.3s
292.4s read-only-disk n2 for 16.4s
490s read-only-disk n2
491.7s device-hangs n1 for 64s
491.8s fence n1
510s kill-service host web
reaches "requested the fencing of"
reaches "disk fault"
