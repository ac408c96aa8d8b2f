# A third member stayed connected during an accepted loss, never learned of the new log, and got no vote.
seed 4010261, members 3, workers 0, two-links, anti-colocation, priority-delay, snapshots
25s configure-for-good n1 base+migration-threshold=1+failure-timeout=60s+stop-on-fail=block+no-quorum-policy=freeze+enable-startup-probes=false
60s kill-service host web
62.5s kill-daemon n3
62.7s drop-sent leader 0 for 1s
62.9s restart n3
74s kill-service host web
74.5s wipe-disk n2
76.9s restart n3
77.3s hang-disk n1 for 18.6s
88s kill-service host web
109.5s follow-status leader
270s device-fails n3 for 18.3s
270s on operation kill-service n1 web
270.1s shut-down n3 for 215s
270.2s on operation kill-daemon subject
270.9s on operation isolate leader for 3.2s
285.9s wipe-disk n3
289.7s standby n1 for 0.1s
290s cleanup n3 web
480s on operation wipe-disk n2
