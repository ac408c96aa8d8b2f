# The failures of dead instances expire while their recovery waits for a fencing.
seed 3700786, members 3, workers 0, two-links, anti-colocation, watchdogs, priority-delay, slow-disks, ordered-clones
25s configure-for-good n1 base+failure-timeout=20s+no-quorum-policy=freeze+start-failure-is-fatal=false+migration-threshold=3
60s on operation kill-daemon subject
60s kill-service host web
60.1s shut-down n1 for 2s
66.3s configure leader base+failure-timeout=20s+no-quorum-policy=freeze+start-failure-is-fatal=false+migration-threshold=3+maintenance=true
72.3s move-if-unmanaged n2 web
74s kill-service host web
91.1s configure-for-good leader base+failure-timeout=20s+no-quorum-policy=freeze+start-failure-is-fatal=false+migration-threshold=3
113s follow-status leader
270s on operation separate leader n2 for 14.9s
270s on assignment kill-service subject web
274.3s device-acts-silently n2 for 9.5s
275.3s kill-service leader queue
291.2s restart n2
294.9s block-replication n2 for 215s
480.3s configure leader base+failure-timeout=20s+no-quorum-policy=freeze+start-failure-is-fatal=false+migration-threshold=3+is-managed=false
486.3s move-if-unmanaged n3 web
489.3s configure leader base+failure-timeout=20s+no-quorum-policy=freeze+start-failure-is-fatal=false+migration-threshold=3+is-managed=false+parameters=3
501.7s configure-for-good leader base+failure-timeout=20s+no-quorum-policy=freeze+start-failure-is-fatal=false+migration-threshold=3+parameters=3
reaches "queue on *: monitor failed"
reaches "queue:2 on *: fail count cleared"
