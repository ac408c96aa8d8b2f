# Guards no fix: the steps missed the situation below with this seed and the next four.
# n1 stops the backup for a failover that it abandons. n2 leads all the time, and must start the backup again.
seed 6509121, members 2, workers 0, two-links, group, device-delay, priority-delay, power-check, validator
25s configure-for-good n1 base+no-quorum-policy=ignore+start-failure-is-fatal=false+migration-threshold=3+multiple-active=stop_unexpected
46.8s configure leader base+no-quorum-policy=ignore+start-failure-is-fatal=false+migration-threshold=3+multiple-active=stop_unexpected+maintenance=true
52.8s move-if-unmanaged n1 web
70s block-replication leader for 215s
94.7s kill-service host web
106.2s follow-status leader
270s on operation pause-event-loop n1 for 5.5s
270s on fencing kill-daemon leader
270.1s kill-daemon leader
270.4s on election partition subject n2,n2 for 2.1s
270.9s on election pause-daemon subject for 31s
275.9s kill-daemon n2
