# A cleanup erases the history from which the priority fencing delay is computed.
seed 3703174, members 2, workers 0, two-links, promotable, priority-delay, fencing-off, slow-disks
60s on fault drop-sent leader 1 for 1.9s
60s on operation isolate subject for 27.2s
60s on fencing cleanup leader web
63.8s confirm-off n2
67s confirm-off leader
73.1s set-transient-attribute leader n1
77.5s drop-received leader 0 for 215s
81.7s kill-service n1 db
100s power-on n1
100s power-on n2
264s configure leader base+ban-undiscovered=n2+prefer=n1
270s on assignment set-transient-attribute leader n1
270s on fault cut-link n1 0 for 19.6s
270s on election lose-packets subject for 25.8s
270.5s kill-service n1 address
270.8s standby n2 for 215s
480s shut-down n1 for 18.8s
483.5s configure leader base+rename
497.1s on fencing configure leader base+agent=other
499.8s set-attribute n2
500.8s power-loss n2
