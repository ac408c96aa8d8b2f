# A stop that began without a leader had no result of its own. The new leader waited for it for ever.
seed 465093, members 2, workers 2, two-links, promotable, slow-agents, device-delay
60s device-fails host for 30.3s
60s on operation isolate subject for 11.3s
60s on operation power-loss subject for 215s
60.1s standby host for 11s
63.6s standby host for 215s
76.5s shut-down n2 for 28.1s
270s on election pause-daemon subject for 16.6s
270.1s shut-down n1 for 215s
reaches "the cluster has no leader: * stops its own resources"
reaches "agent: demote db"
reaches "leads, epoch"
