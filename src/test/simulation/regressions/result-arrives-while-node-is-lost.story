# The leader confirmed a result of a lost node without recording it, and took a stopped service for running.
seed 6305202, members 3, workers 0, two-links, promotable, slow-agents, slow-disks
25s configure-for-good n1 base+shutdown-lock=true+shutdown-lock-limit=30s+multiple-active=stop_unexpected
70s hang-disk leader all for 215s
79.9s kill-service host web
107.5s follow-status leader
270s device-fails n3 for 215s
270s on fencing cleanup leader db
270s agent-fails n1 promote for 24.9s
270s agent-fails n3 promote for 24.9s
270.1s shut-down n3 for 23.6s
270.1s standby primary for 6.4s
288.8s kill-daemon n3
293.4s isolate n3 for 2.2s
reaches "lost ("
reaches "completed here" within 5s
reaches "rejoined"
