# The only voter crashes before its disk has the entry that adds the other member, and continues alone.
seed 4507075, members 2, workers 0, two-links, priority-delay, fencing-off, power-check, slow-disks, validator
25s configure-for-good n1 base+on-fail=block+start-on-fail=fence+no-quorum-policy=ignore+shutdown-lock=true+shutdown-lock-limit=30s
60s on fencing cleanup leader vip1
65.6s hang-disk leader all for 14.6s
67.3s drop-received n2 0 for 24s
68.2s drop-sent n1 1 for 2.8s
79.6s hang-disk leader for 215s
100s power-on n1
100s power-on n2
111.9s follow-status leader
280s crash-loop leader for 215s
288.2s kill-service host web
310s power-on n1
310s power-on n2
