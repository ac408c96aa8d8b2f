# The other member loses its vote and its log before it has fenced the leader.
seed 5500094, members 2, workers 0, two-links, group, device-delay, priority-delay, validator, node-timeout
25s configure-for-good n1 base+enable-startup-probes=false
68.2s fence leader
70s block-replication n2 for 215s
70.1s kill-service host web
110.1s follow-status leader
reaches "requested the fencing of"
reaches "continues without the vote of *: nothing was committed"
reaches "the request to fence it is withdrawn, because it has the only vote"
