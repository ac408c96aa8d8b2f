# The winner found its log damaged, and rejected the leader of the remaining log for its lower epoch.
seed 8200349, members 2, workers 0, two-links, slow-agents, network-check, slow-disks, safe-twice
60s kill-service host web
64s separate n1 n2 for 2.615s
64.361s configure n2 unmark
65.5s configure n2 parameters=2
66.3s damage-snapshot n1
68.6s fill-disk leader for 215s
72s fill-disk n2 for 22.5s
72s apply n1
74s kill-service host web
75.9s fill-disk n1 for 215s
270s on daemon-start power-loss subject for 2.8s
270s on daemon-start apply subject
270.1s kill-and-start-slowly host for 7.8s
272.3s fill-disk n2 for 215s
272.61s configure n1 unmark
480s kill-service host web
480.1s shut-down host for 5.6s
484.9s separate n1 n2 for 6.3s
485.822s configure n2 parameters=2
493.8s cleanup n1 web
reaches "lost and not fenced"
reaches "/data/log/log/da0ffdea-65de-3163-a957-5898249c095d: wrong checksum"
reaches "the log cannot be opened: the other member may lead a log that would have lost"
