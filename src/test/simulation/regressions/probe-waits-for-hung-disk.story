# After a cleanup, the start waits for the probe on a worker whose disk hangs. The status said that nothing was wrong.
seed 3709276, members 2, workers 2, two-links, priority-delay
25s configure-for-good n1 base+stop-on-fail=block
60s on fault power-on subject
64.2s block-replication w1 for 32.6s
70.4s power-on w1
80s agent-hangs n1 start for 30.9s
84.3s agent-hangs leader monitor for 22.1s
280s hang-disk host all for 145s
298.6s kill-service host web
324s follow-status leader
reaches "web on w2: stop failed"
reaches "cleanup of web"
reaches "web on w2: probe requested"
