# The failures of dead instances expire while their recovery waits for a fencing.
seed 3700786, members 3, workers 0, two-links, anti-colocation, watchdogs, priority-delay, slow-disks, ordered-clones
25s configure-for-good n1 base+failure-timeout=20s+no-quorum-policy=freeze+start-failure-is-fatal=false+migration-threshold=3
60s on operation kill-daemon subject
60s kill-service host web
60.1s shut-down n1 for 2s
66.3s configure leader base+failure-timeout=20s+no-quorum-policy=freeze+start-failure-is-fatal=false+migration-threshold=3+maintenance=true
72.3s move-if-unmanaged n2 web
74s kill-service host web
75.7s confirm-off n1
91.1s configure-for-good leader base+failure-timeout=20s+no-quorum-policy=freeze+start-failure-is-fatal=false+migration-threshold=3
113s follow-status leader
270s on fencing isolate n2 for 17.3s
270s on operation separate leader n2 for 14.9s
270s on assignment kill-service subject web
274.3s device-acts-silently n2 for 9.5s
275.3s kill-service leader queue
291.2s restart n2
294.9s block-replication n2 for 215s
480s on election device-acts-silently subject for 22.5s
480s on election device-fails subject for 19.9s
480s on election restart subject
480s on fencing kill-service subject worker
480s on fencing set-attribute n1
480s on voter-change separate subject n3 for 21.1s
480s on election kill-service subject queue
480.3s configure leader base+failure-timeout=20s+no-quorum-policy=freeze+start-failure-is-fatal=false+migration-threshold=3+is-managed=false
486.3s move-if-unmanaged n3 web
489.3s configure leader base+failure-timeout=20s+no-quorum-policy=freeze+start-failure-is-fatal=false+migration-threshold=3+is-managed=false+parameters=3
501.7s configure-for-good leader base+failure-timeout=20s+no-quorum-policy=freeze+start-failure-is-fatal=false+migration-threshold=3+parameters=3
