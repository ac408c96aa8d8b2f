# Both members took over. The one with the later log rebooted, and waited. The other one led, and was said to have no vote.
seed 8100007, members 2, workers 0, two-links, group, network-check, snapshots, validator, safe-twice
60s on election power-loss subject for 4.6s
60s kill-service host web
60.1s pause-daemon leader for 11.9s
60.2s decision-throws leader
63.2s fade-link n2 0 for 215s
68.7s kill-daemon leader
69.5s fade-link n2 1 for 215s
70.5s separate n1 n2 for 28.3s
74s kill-service host web
81.4s fade-link n2 0 for 4.9s
reaches "is lost and not fenced, but every service is safe to run twice"
reaches "story: 60s on election power-loss"
reaches "lost and not fenced"
reaches "has taken over without fencing, and its history is kept: this member stops"
