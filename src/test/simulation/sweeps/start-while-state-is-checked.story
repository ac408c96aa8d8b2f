# Guards no fix: the steps missed the situation below with this seed and the next four.
# A member stops a group without a leader, and restarts. `app` started before the monitor had found `disk` stopped.
seed 31028, members 2, workers 2, two-links, group, promotable
60s on operation kill-and-start-slowly n2 for 15s
65.1s wipe-disk leader
270s wipe-disk n2
270s on operation power-loss subject for 10.9s
286.3s kill-service n2 disk
290s kill-and-start-slowly n2 for 9.5s
480s on fault wipe-disk n2
480s on fault fill-disk subject for 33.6s
481.8s wipe-disk n1
